package io.aplomb.storage.volume;

/**
 * The timers with which a server supervises one brick: when it counts as unconnected, when it is
 * restarted, and when its heals count as stalled. Times are from a monotonic clock. Not
 * thread-safe.
 */
public final class BrickWatch {
    /** The self-heal daemons connect to a running brick within 3 s. */
    static final long UNCONNECTED_MS = 20_000;

    /** A glusterd that has just started needs this long to start its bricks itself. */
    static final long RESTART_DELAY_MS = 3_000;

    /** The delay doubles up to this, because a start takes a lock on all servers. */
    static final long MAX_RESTART_DELAY_MS = 60_000;

    /** How long heals may not advance before they are examined, which reads all of them. */
    static final long EXAMINE_MS = 5_000;

    /** Leaves time for the alert to be sent within a minute. */
    static final long STALLED_MS = 30_000;

    /** How often statistics are committed that change nothing in the diagnosis. */
    static final long STATISTICS_MS = 10_000;

    private long connectedMs;
    private long restartAtMs;
    private long restartDelayMs = RESTART_DELAY_MS;
    private long pending;
    private long progressMs;
    private long examinedMs;
    private long reportedMs;

    /** Starts the timers. */
    public BrickWatch(long nowMs) {
        connectedMs = nowMs;
        restartAtMs = nowMs + RESTART_DELAY_MS;
        progressMs = nowMs;
        examinedMs = nowMs;
        reportedMs = nowMs;
    }

    /**
     * Records an observation, and returns the brick's state.
     *
     * @param found the state of its directory and process, without regard to connections
     */
    public BrickState observe(BrickState found, boolean connected, long nowMs) {
        if (found != BrickState.ONLINE || connected) {
            connectedMs = nowMs;
        }
        if (found != BrickState.STOPPED && (found != BrickState.ONLINE || connected)) {
            restartDelayMs = RESTART_DELAY_MS;
            restartAtMs = nowMs + RESTART_DELAY_MS;
        }
        return nowMs - connectedMs >= UNCONNECTED_MS ? BrickState.UNCONNECTED : found;
    }

    /** Returns whether to restart the brick now, and if so, postpones the next attempt. */
    public boolean takeRestart(BrickState state, long nowMs) {
        boolean down = state == BrickState.STOPPED || state == BrickState.UNCONNECTED;
        if (!down || nowMs < restartAtMs) {
            return false;
        }
        restartDelayMs = Math.min(2 * restartDelayMs, MAX_RESTART_DELAY_MS);
        restartAtMs = nowMs + restartDelayMs;
        connectedMs = nowMs;
        return true;
    }

    /**
     * Records the number of pending heals, and returns whether to examine them now.
     *
     * @param possible whether all bricks of the replica set are online
     */
    public boolean takeExamination(long count, boolean possible, long nowMs) {
        if (count == 0 || count < pending || !possible) {
            progressMs = nowMs;
        }
        pending = count;
        return nowMs - Math.max(progressMs, examinedMs) >= EXAMINE_MS;
    }

    /**
     * Records an examination, and returns whether the heals are stalled.
     *
     * @param healing whether a file is being copied, which takes long if it is large
     */
    public boolean examined(boolean healing, long nowMs) {
        examinedMs = nowMs;
        if (healing) {
            progressMs = nowMs;
        }
        return nowMs - progressMs >= STALLED_MS;
    }

    /** Returns whether a report is worth a commit now. */
    public boolean takeReport(BrickReport committed, BrickReport fresh, long nowMs) {
        boolean statistics =
                committed.pending() != fresh.pending()
                        || committed.sizeBytes() != fresh.sizeBytes()
                        || committed.usedPercent() != fresh.usedPercent();
        if (committed.hasSameCondition(fresh)
                && !(statistics && nowMs - reportedMs >= STATISTICS_MS)) {
            return false;
        }
        reportedMs = nowMs;
        return true;
    }
}
