package io.aplomb.cluster.watchdog;

/**
 * Converts the daemon's deadlines from CLOCK_MONOTONIC, which stops during system suspend, to
 * CLOCK_BOOTTIME, which keeps running just as the rest of the cluster does.
 *
 * <p>A deadline that arrives after a suspend may have been computed before it. Each deadline is
 * therefore converted with the clock offset that applied when the previous one arrived. The first
 * deadline after a suspend is too early, and the next one is correct.
 */
final class LeaseClock {

    private boolean known;
    private long differenceNs;

    /**
     * Converts a deadline that has just arrived.
     *
     * @param bootNs the current CLOCK_BOOTTIME, read before the other clock
     * @param monotonicNs the current CLOCK_MONOTONIC
     */
    long deadline(long byMonotonicNs, long bootNs, long monotonicNs) {
        long now = bootNs - monotonicNs;
        long used = known ? Math.min(differenceNs, now) : now;
        differenceNs = now;
        known = true;
        long limit = Long.MAX_VALUE - Math.max(0, used);
        return Math.min(byMonotonicNs, limit) + used;
    }
}
