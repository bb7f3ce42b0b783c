package io.aplomb.databases.node;

import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic search on the primary for {@linkplain DatabaseServer#uncovered data that a failure
 * can lose}. One thread calls {@link #run}; the other methods are thread-safe.
 */
final class CoverageCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CoverageCheck.class);
    private static final long INTERVAL_MS = 10_000;

    /** A server with very many tables spends at most a hundredth of its time on the search. */
    private static final int PAUSE_FACTOR = 100;

    private static final long MAX_INTERVAL_MS = 600_000;

    private final DatabaseServer server;
    private volatile String problem = "";
    private volatile long pauseMs = INTERVAL_MS;

    CoverageCheck(DatabaseServer server) {
        this.server = server;
    }

    /** Searches if the server is the primary. The last result stays if the search fails. */
    void run(Observation observed) {
        if (observed instanceof Observation.Replica) {
            problem = "";
        } else if (observed instanceof Observation.Primary) {
            long startMs = SystemClock.nowMs();
            try {
                problem = String.join("; ", server.uncovered());
                pauseMs =
                        Math.clamp(
                                PAUSE_FACTOR * (SystemClock.nowMs() - startMs),
                                INTERVAL_MS,
                                MAX_INTERVAL_MS);
            } catch (IOException failed) {
                LOG.debug("cannot search for tables that are not covered: {}", failed.getMessage());
            }
        }
    }

    long pauseMs() {
        return pauseMs;
    }

    /**
     * Returns the observation of a primary with the result, unless it has a more urgent problem.
     */
    Observation annotated(Observation observed) {
        return observed instanceof Observation.Primary it && it.problem().isEmpty()
                ? new Observation.Primary(it.position(), it.quorum(), it.attached(), problem)
                : observed;
    }
}
