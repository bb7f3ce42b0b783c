package io.aplomb.cluster.node;

import java.time.Duration;

/**
 * Interprets the results of a node's periodic checks. A check succeeds only if a leader responds
 * and this node has applied its entries.
 *
 * <p>Failures are timed from the end of the first failed check, not from the last success, so that
 * a pause of this process does not count. {@link #hasContact} is thread-safe; the other methods are
 * for one thread.
 */
final class LeaderContact {
    /** Number of timeouts for which a starting node waits for the others before it lacks quorum. */
    private static final int STARTUP_TIMEOUTS = 12;

    /** Number of timeouts after which a store is stuck. A busy machine needs more than one. */
    private static final int STUCK_TIMEOUTS = 2;

    /** The same for a starting process, whose code is not compiled yet. */
    private static final int STARTUP_STUCK_TIMEOUTS = 8;

    /** Limit of the back-off, in timeouts, for a store that reopening does not repair. */
    private static final int MAX_STUCK_TIMEOUTS = 32;

    private final long timeoutNs;
    private volatile long succeededNs;
    private volatile boolean everSucceeded;
    private boolean failing;
    private long failingSinceNs;
    private boolean unexplained;
    private long unexplainedSinceNs;
    private int stuckTimeouts = STARTUP_STUCK_TIMEOUTS;

    /**
     * Creates an instance.
     *
     * @param timeout the time after which a check fails
     */
    LeaderContact(Duration timeout) {
        this.timeoutNs = timeout.toNanos();
    }

    void succeeded(long nowNs) {
        succeededNs = nowNs;
        everSucceeded = true;
        failing = false;
        unexplained = false;
        stuckTimeouts = STUCK_TIMEOUTS;
    }

    /**
     * Records a failed check.
     *
     * @param explained whether there is a known reason, such as a missing majority
     */
    void failed(long nowNs, boolean explained) {
        failingSinceNs = failing ? failingSinceNs : nowNs;
        failing = true;
        unexplainedSinceNs = unexplained ? unexplainedSinceNs : nowNs;
        unexplained = !explained;
    }

    /** Records that the store was found stuck, which doubles the time until the next verdict. */
    void backOff() {
        unexplained = false;
        stuckTimeouts = Math.min(2 * stuckTimeouts, MAX_STUCK_TIMEOUTS);
    }

    /** Returns whether a check succeeded within the last timeout. */
    boolean hasContact(long nowNs) {
        return everSucceeded && nowNs - succeededNs <= timeoutNs;
    }

    /** Returns whether checks have failed for longer than a pause and an election explain. */
    boolean isQuorumLost(long nowNs) {
        int timeouts = everSucceeded ? 1 : STARTUP_TIMEOUTS;
        return failing && nowNs - failingSinceNs >= timeouts * timeoutNs;
    }

    /** Returns whether checks have kept failing without a known reason. */
    boolean isStuck(long nowNs) {
        return unexplained && nowNs - unexplainedSinceNs >= stuckTimeouts * timeoutNs;
    }
}
