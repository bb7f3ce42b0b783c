package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;

/**
 * Settings for announcing virtual addresses by gratuitous ARP (RFC 5944 section 4.6) or unsolicited
 * neighbour advertisement (RFC 4861 section 7.2.6): keepalived's {@code garp_*}.
 *
 * @param masterRepeat number per address on becoming Master
 * @param masterDelayNs delay before a second burst, or 0 for none
 * @param lowerPriorityRepeat number sent after an advert from a lower-priority Master, to correct
 *     the neighbours' caches; 0 for none
 * @param lowerPriorityDelayNs delay before a second burst in that case, or 0 for none
 * @param refreshNs interval between refreshes while Master, or 0 for none
 * @param refreshRepeat number sent at each refresh
 */
public record GarpOptions(
        int masterRepeat,
        long masterDelayNs,
        int lowerPriorityRepeat,
        long lowerPriorityDelayNs,
        long refreshNs,
        int refreshRepeat) {

    private static final long FIVE_SECONDS_NS = 5_000_000_000L;

    /** keepalived's defaults: five immediately, five more after 5 s, and no refresh. */
    public static final GarpOptions DEFAULT =
            new GarpOptions(5, FIVE_SECONDS_NS, 5, FIVE_SECONDS_NS, 0, 1);

    public GarpOptions {
        Check.argument(
                masterRepeat >= 0 && lowerPriorityRepeat >= 0 && refreshRepeat >= 0,
                "announcement counts must not be negative");
        Check.argument(
                masterDelayNs >= 0 && lowerPriorityDelayNs >= 0 && refreshNs >= 0,
                "delays must not be negative");
    }
}
