package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.time.Duration;

/**
 * The periodic repair of what the daemon and the replicas need in order to log in to the local
 * server. A configuration tool may replace pg_hba.conf at any time. Not thread-safe.
 */
final class Access {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String LACKS_PRIVILEGE =
            "NOT pg_is_in_recovery() AND NOT has_database_privilege('%s', 'postgres', 'CONNECT')"
                    .formatted(Session.REPLICATION);

    private final Environment environment;
    private long checkedNs = System.nanoTime() - INTERVAL.toNanos();
    private boolean wasRefused;

    Access(Environment environment) {
        this.environment = environment;
    }

    /**
     * Does the repair, unless the last one was only seconds ago.
     *
     * @param refused whether the server refuses the daemon's new connections
     */
    void restore(Instance instance, boolean refused) throws IOException, InterruptedException {
        if (System.nanoTime() - checkedNs < INTERVAL.toNanos()) {
            return;
        }
        checkedNs = System.nanoTime();
        if (!instance.data().identity().equals(environment.identity())) {
            return;
        }
        instance.restoreRules();
        if (refused && !wasRefused) {
            instance.reload(); // somebody may have corrected the files without a reload
        }
        wasRefused = refused;
        if (instance.session().holds(LACKS_PRIVILEGE)) {
            instance.session()
                    .execute("GRANT CONNECT ON DATABASE postgres TO " + Session.REPLICATION);
        }
    }
}
