package io.aplomb.cluster.path;

/**
 * The timers that keep the exclusion of one node from flapping. Times are monotonic milliseconds.
 * Not thread-safe.
 */
final class NodeHistory {
    /**
     * The paths of a node that has just appeared come up one by one, after ARP and a key exchange.
     */
    private static final long ARRIVAL_MS = 10_000;

    /** A shorter absence is a blackout that the cluster tolerates, and needs no new arrival. */
    private static final long ABSENCE_MS = 1_500;

    /** The time for which the paths of an excluded node must be good. Each relapse doubles it. */
    private static final long MIN_HOLD_MS = 10_000;

    private static final long MAX_HOLD_MS = 80_000;

    /** Another exclusion within this time after a return is a relapse. */
    private static final long RELAPSE_MS = 120_000;

    /** The time that a node gets after its return to catch up with the log and start a session. */
    private static final long REJOIN_MS = 60_000;

    private long absentMs;
    private long presentMs;
    private long faultyMs;
    private long returnedMs;
    private long holdMs = MIN_HOLD_MS;
    private boolean excluded;

    NodeHistory(long nowMs) {
        absentMs = nowMs;
        presentMs = nowMs;
        faultyMs = nowMs;
        returnedMs = nowMs - RELAPSE_MS;
    }

    /**
     * Records an observation.
     *
     * @param good whether its paths to all servers that are in service are good
     */
    void observe(boolean present, boolean good, boolean isExcluded, long nowMs) {
        if (isExcluded && !excluded) {
            holdMs =
                    nowMs - returnedMs < RELAPSE_MS
                            ? Math.min(2 * holdMs, MAX_HOLD_MS)
                            : MIN_HOLD_MS;
        } else if (excluded && !isExcluded) {
            returnedMs = nowMs;
        }
        if (present) {
            presentMs = nowMs;
        } else if (nowMs - presentMs >= ABSENCE_MS || !hasArrived(nowMs)) {
            absentMs = nowMs;
        }
        faultyMs = present && good && excluded ? faultyMs : nowMs;
        excluded = isExcluded;
    }

    boolean hasArrived(long nowMs) {
        return nowMs - absentMs >= ARRIVAL_MS;
    }

    boolean mayReturn(long nowMs) {
        return nowMs - faultyMs >= holdMs;
    }

    /** Returns whether an exclusion explains why the node has no session. */
    boolean wouldJoin(long nowMs) {
        return excluded || nowMs - returnedMs < REJOIN_MS;
    }
}
