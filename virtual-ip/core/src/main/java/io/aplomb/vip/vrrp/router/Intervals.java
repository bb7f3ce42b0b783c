package io.aplomb.vip.vrrp.router;

import io.aplomb.vip.vrrp.wire.VrrpVersion;

/** Pure functions for the VRRP timer intervals, in nanoseconds rounded down. */
public final class Intervals {

    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final int PRIORITIES = 256;

    private Intervals() {}

    /**
     * Returns Skew_Time, which lets a Backup of higher priority take over sooner. It is (256 -
     * priority) / 256 of one second in version 2 (RFC 3768 section 6.1), or of the Master's
     * interval in version 3 (RFC 9568 section 6.1).
     *
     * @param priority the effective priority, 1 to 255
     * @param masterIntervalNs the interval learned from the Master (Active_Adver_Interval)
     */
    public static long skewNs(VrrpVersion version, int priority, long masterIntervalNs) {
        long unitNs =
                switch (version) {
                    case V2 -> NS_PER_SECOND;
                    case V3 -> masterIntervalNs;
                };
        return (PRIORITIES - priority) * unitNs / PRIORITIES;
    }

    /**
     * Returns Master_Down_Interval (Active_Down_Interval in RFC 9568): the time without adverts
     * after which the Master is considered down.
     *
     * @param adverts number of adverts that may be missed; 3 in the RFCs
     */
    public static long masterDownNs(
            VrrpVersion version, int priority, long masterIntervalNs, int adverts) {
        return adverts * masterIntervalNs + skewNs(version, priority, masterIntervalNs);
    }
}
