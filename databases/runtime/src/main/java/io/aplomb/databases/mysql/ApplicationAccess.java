package io.aplomb.databases.mysql;

import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.DiskSpace;
import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The check of a MariaDB, MySQL or Galera primary as an application sees it. Thread-safe. */
record ApplicationAccess(Instance instance) {
    /** The probe commits the heartbeat row every second. */
    private static final long MAX_HEARTBEAT_AGE_MS = 4_000;

    /** See {@link io.aplomb.databases.server.DatabaseServer#checkAccess}. */
    public Optional<String> check(OwnedDatabase database) throws IOException {
        Environment environment = instance.environment();
        try (Session session =
                Session.remote(
                        environment.address(environment.node()),
                        environment.settings().port(),
                        database.user(),
                        environment.secret(database.secret()))) {
            // Without a current database, a statement does not count as the application's.
            List<Session.Row> variables =
                    session.rows(
                            "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('read_only', 'tx_read_only', 'transaction_read_only')");
            session.execute("USE `%s`".formatted(database.name()));
            if (variables.stream().anyMatch(row -> !row.get("Value").equals("OFF"))) {
                return Optional.of("transactions are read-only");
            }
        }
        return DiskSpace.obstacleToWrites(instance.data().path()).or(this::stalledCommits);
    }

    /** A global lock or Galera's flow control stops the heartbeat, but fails no probe. */
    private Optional<String> stalledCommits() {
        try (Session session = instance.connect(Session.TIMEOUT)) {
            long ageMs = System.currentTimeMillis() - Heartbeat.lastWriteMs(session);
            return ageMs > MAX_HEARTBEAT_AGE_MS
                    ? Optional.of("commits do not finish")
                    : Optional.empty();
        } catch (IOException monitorRefused) {
            return Optional.empty(); // the probe reports that, and applications are not affected
        }
    }
}
