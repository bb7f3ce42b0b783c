package io.aplomb.cluster.lease;

/**
 * Tracks whether this node's daemon can manage its resources. It cannot if it is absent, or if it
 * has no contact with a leader that other nodes follow. If there is no leader at all, no other node
 * could take over, so the resources keep running. Not thread-safe.
 */
final class DaemonSupervision {
    /** The age at which the daemon's last keepalive no longer shows that it is running. */
    private static final long KEEPALIVE_TIMEOUT_NS = 1_000_000_000;

    private long aliveNs;
    private long managedNs;
    private long checkedNs;
    private boolean leaderContact;

    DaemonSupervision(long nowNs) {
        aliveNs = nowNs;
        managedNs = nowNs;
        checkedNs = nowNs;
    }

    void keepalive(boolean hasLeader, boolean peerHasLeader, long nowNs) {
        aliveNs = nowNs;
        leaderContact = hasLeader;
        if (hasLeader || !peerHasLeader) {
            managedNs = nowNs;
        }
    }

    /** Gives a new session the full timeout. */
    void restart(long nowNs) {
        managedNs = nowNs;
    }

    /** Does not count time in which the watchdog did not run, as during a system suspend. */
    void advance(LeaseTiming timing, long nowNs) {
        long elapsedNs = nowNs - checkedNs;
        if (elapsedNs > timing.silenceNs()) {
            aliveNs += elapsedNs;
            managedNs += elapsedNs;
        }
        checkedNs = nowNs;
    }

    boolean hasLeaderContact(long nowNs) {
        return leaderContact && isRunning(nowNs);
    }

    boolean isRunning(long nowNs) {
        return nowNs - aliveNs < KEEPALIVE_TIMEOUT_NS;
    }

    /** Returns whether the resources have been without management for too long. */
    boolean hasTimedOut(LeaseTiming timing, long nowNs) {
        return nowNs - managedNs > timing.daemonTimeoutNs();
    }

    /** Returns whether the daemon has been absent for too long. */
    boolean isGone(LeaseTiming timing, long nowNs) {
        return nowNs - aliveNs > timing.daemonTimeoutNs();
    }
}
