package io.aplomb.cluster.lease;

/**
 * Tracks whether this node's daemon can manage its resources. It cannot if it is absent, or if it
 * has no contact with a leader that other nodes follow. If there is no leader at all, no other node
 * could take over, so the resources keep running. Not thread-safe.
 */
final class DaemonSupervision {
    /** The age at which the daemon's last keepalive no longer shows that it is running. */
    private static final long KEEPALIVE_TIMEOUT_NS = 1_000_000_000;

    /** A shorter gap between keepalives is a pause of a busy daemon, and extends no timeout. */
    private static final long ABSENCE_NS = 5_000_000_000L;

    private long aliveNs;
    private long managedNs;
    private long checkedNs;
    private boolean leaderContact;

    /** Whether a returning daemon has restarted the timeout since the resources were managed. */
    private boolean extended;

    DaemonSupervision(long nowNs) {
        aliveNs = nowNs;
        managedNs = nowNs;
        checkedNs = nowNs;
    }

    /**
     * A daemon that returns gets the full timeout to catch up with the leader. It gets it only
     * once, or one that keeps crashing would block its resources forever.
     */
    void keepalive(boolean hasLeader, boolean peerHasLeader, long nowNs) {
        if (hasLeader || !peerHasLeader) {
            restart(nowNs);
        } else if (nowNs - aliveNs > ABSENCE_NS && !extended) {
            managedNs = nowNs;
            extended = true;
        }
        aliveNs = nowNs;
        leaderContact = hasLeader;
    }

    /** Gives a new session the full timeout. */
    void restart(long nowNs) {
        managedNs = nowNs;
        extended = false;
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
