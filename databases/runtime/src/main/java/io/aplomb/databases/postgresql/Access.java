package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic repair of what the daemon and the replicas need in order to log in to the local
 * server, and of Aplomb's parameters. A configuration tool may replace pg_hba.conf at any time, and
 * {@code ALTER SYSTEM RESET ALL} removes all parameters. Not thread-safe.
 */
final class Access {
    private static final Logger LOG = LoggerFactory.getLogger(Access.class);
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String LACKS_PRIVILEGE =
            "NOT pg_is_in_recovery() AND NOT has_database_privilege('%s', 'postgres', 'CONNECT')"
                    .formatted(Session.REPLICATION);

    /**
     * The daemon's session has its own synchronous_commit, so the last line in the files counts.
     */
    private static final String IS_UNSAFE =
            """
            current_setting('fsync') = 'off' OR current_setting('ssl') = 'off'
            OR coalesce((SELECT setting !~* '^(on|true|yes|1|remote_apply)$' FROM pg_file_settings
                         WHERE lower(name) = 'synchronous_commit' ORDER BY seqno DESC LIMIT 1), false)
            """;

    private final Environment environment;
    private boolean wasRefused;

    Access(Environment environment) {
        this.environment = environment;
    }

    /**
     * Does the repair.
     *
     * @param refused whether the server refuses the daemon's new connections
     */
    void restore(Instance instance, boolean refused) throws IOException, InterruptedException {
        if (!instance.data().identity().equals(environment.identity())) {
            return;
        }
        instance.restoreRules();
        instance.guardQuorum();
        if (refused && !wasRefused) {
            instance.reload(); // somebody may have corrected the files without a reload
        }
        wasRefused = refused;
        if (instance.lacksParameters() || instance.session().holds(IS_UNSAFE)) {
            LOG.warn(
                    "{}: restoring Aplomb's parameters in postgresql.auto.conf",
                    environment.settings().name());
            instance.install(false);
        }
        if (instance.session().holds(LACKS_PRIVILEGE)) {
            instance.session()
                    .execute("GRANT CONNECT ON DATABASE postgres TO " + Session.REPLICATION);
        }
    }
}
