package io.aplomb.databases.node;

import io.aplomb.databases.failover.Observation;

/**
 * The warning about a primary whose heartbeats all commit slowly, although too quickly for the
 * {@link StallWatch}. It moves nothing, because the cause can be a replica or the load. Times are
 * monotonic milliseconds. Thread-safe.
 */
final class SlowCommits {
    static final String PROBLEM =
            "its commits take over 0.7 s; check the disks and the load of the database's machines";

    private static final long SLOW_MS = 700;

    /** The time for which all probes must be slow to begin the warning, or fast to end it. */
    private static final long PERIOD_MS = 8_000;

    /** One long pause is not a lasting delay. */
    private static final int MIN_PROBES = 3;

    private boolean slow;

    /** The probes in a row that contradict {@link #slow}, and the start of the first. */
    private int contrary;

    private long contrarySinceMs;

    /** Records a probe that the primary has answered. */
    synchronized void committed(long startMs, long endMs) {
        if ((endMs - startMs > SLOW_MS) == slow) {
            contrary = 0;
            return;
        }
        if (contrary++ == 0) {
            contrarySinceMs = startMs;
        }
        if (contrary >= MIN_PROBES && endMs - contrarySinceMs >= PERIOD_MS) {
            slow = !slow;
            contrary = 0;
        }
    }

    /** Forgets the probes, while the server is not the serving primary. */
    synchronized void reset() {
        slow = false;
        contrary = 0;
    }

    /** Returns the observation of a primary with the warning, after any other problem. */
    synchronized Observation annotated(Observation observed) {
        if (slow && observed instanceof Observation.Primary it) {
            String problem = it.problem().isEmpty() ? PROBLEM : it.problem() + "; " + PROBLEM;
            return new Observation.Primary(it.position(), it.quorum(), it.attached(), problem);
        }
        return observed;
    }
}
