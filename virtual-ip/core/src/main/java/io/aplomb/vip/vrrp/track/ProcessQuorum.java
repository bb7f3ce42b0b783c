package io.aplomb.vip.vrrp.track;

import io.aplomb.base.Check;

/**
 * Derives an up or down status from the number of running processes, using keepalived's {@code
 * quorum}, {@code quorum_max}, {@code fork_delay} and {@code terminate_delay}. Not thread-safe.
 *
 * <p>The status is up while the count is between the minimum and the maximum. The first count takes
 * effect immediately. After that, a change caused by a new process must persist for the fork delay,
 * and one caused by an exit for the terminate delay, so that short-lived forks and restarts are
 * ignored (keepalived manual, "VRRP track processes"). The delay is cancelled if the count reverts
 * meanwhile.
 */
public final class ProcessQuorum {

    private final int min;
    private final int max;
    private final long forkDelayNs;
    private final long terminateDelayNs;
    private TrackStatus status = TrackStatus.UNKNOWN;
    private int count;
    private long dueNs = Long.MAX_VALUE;

    /**
     * Creates a quorum with unknown status.
     *
     * @param min minimum process count, at least 0
     * @param max maximum process count, not less than the minimum
     */
    public ProcessQuorum(int min, int max, long forkDelayNs, long terminateDelayNs) {
        Check.argument(min >= 0 && min <= max, "quorum must satisfy 0 <= minimum <= maximum");
        Check.argument(forkDelayNs >= 0 && terminateDelayNs >= 0, "delays must not be negative");
        this.min = min;
        this.max = max;
        this.forkDelayNs = forkDelayNs;
        this.terminateDelayNs = terminateDelayNs;
    }

    /**
     * Records the current number of processes.
     *
     * @return whether the status changed
     */
    public boolean count(int processes, long nowNs) {
        boolean more = processes > count;
        count = processes;
        if (status.equals(TrackStatus.UNKNOWN)) {
            status = targetStatus();
            return true;
        }
        if (targetStatus().equals(status)) {
            dueNs = Long.MAX_VALUE;
            return false;
        }
        if (dueNs == Long.MAX_VALUE) {
            dueNs = nowNs + (more ? forkDelayNs : terminateDelayNs);
        }
        return expire(nowNs);
    }

    /**
     * Applies a pending change if its delay has elapsed.
     *
     * @return whether the status changed
     */
    public boolean expire(long nowNs) {
        if (dueNs == Long.MAX_VALUE || nowNs - dueNs < 0) {
            return false;
        }
        dueNs = Long.MAX_VALUE;
        status = targetStatus();
        return true;
    }

    /**
     * Returns when {@link #expire} should next be called, or {@link Long#MAX_VALUE} if no change is
     * pending.
     */
    public long dueNs() {
        return dueNs;
    }

    public TrackStatus status() {
        return status;
    }

    private TrackStatus targetStatus() {
        return TrackStatus.of(count >= min && count <= max);
    }
}
