package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Option;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.RetainedLog;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The parameter {@code max_slot_wal_keep_size}, which is raised while a backup or a replica needs
 * more; see {@link RetainedLog}. Only the thread that writes the server's other parameters may use
 * it.
 */
record SlotLimit(Environment environment, Instance instance) {
    /** The prefix of the temporary slot of a backup. */
    static final String BACKUP_PREFIX = "backup_copy_";

    /** The limit is raised once a copy needs a quarter of it, which leaves time for a burst. */
    private static final int THRESHOLD_DIVISOR = 4;

    /** Sets the limit that the slots need now, without waiting for its effect. */
    void adjust() throws IOException {
        String slots =
                RetainedLog.catchingUp(environment.set()).stream()
                        .map(Upstream::slot)
                        .collect(Collectors.joining("', '"));
        String query =
                """
                SELECT pg_size_bytes(current_setting('max_slot_wal_keep_size')) >> 20,
                  coalesce(max(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()
                    ELSE pg_current_wal_lsn() END - restart_lsn), 0)::bigint >> 20
                FROM pg_replication_slots WHERE starts_with(slot_name, '%s') OR slot_name IN ('%s')
                """
                        .formatted(BACKUP_PREFIX, slots);
        List<String> row = instance.session().rows(query).getFirst();
        long retainedMib = Long.parseLong(row.getLast());
        long limitMib = environment.settings().number(Option.MAX_RETAINED_LOG);
        if (retainedMib > limitMib / THRESHOLD_DIVISOR) {
            long freeMib = instance.data().resolve("pg_wal").toFile().getUsableSpace() >> 20;
            limitMib = RetainedLog.duringCopyMib(limitMib, retainedMib, freeMib);
        }
        if (limitMib != Long.parseLong(row.getFirst())) {
            instance.session()
                    .execute("ALTER SYSTEM SET max_slot_wal_keep_size = '" + limitMib + "MB'");
            instance.reload();
        }
    }
}
