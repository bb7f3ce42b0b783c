package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import io.aplomb.vip.vrrp.wire.Vrrp;

/**
 * Election settings of a virtual router.
 *
 * @param priority 1 to 254, or 255 for the address owner
 * @param startAsMaster keepalived's {@code state MASTER}; the address owner then becomes Master
 *     immediately, while other routers still wait as Backup
 * @param preempt whether to take over from a lower-priority Master (Preempt_Mode)
 * @param preemptDelayNs how long to wait before preempting
 * @param downAdverts number of missed adverts after which the Master is considered down, 1 to 100;
 *     3 in the RFCs
 * @param lowerPriorityNoAdvert do not answer a lower-priority Master, as in RFC 3768 but not RFC
 *     9568
 * @param higherPrioritySendAdvert send a last advert before yielding to a higher-priority Master,
 *     so that it refreshes the neighbours' caches
 */
public record ElectionOptions(
        int priority,
        boolean startAsMaster,
        boolean preempt,
        long preemptDelayNs,
        int downAdverts,
        boolean lowerPriorityNoAdvert,
        boolean higherPrioritySendAdvert) {

    /** The defaults of keepalived and of the RFCs. */
    public static final ElectionOptions DEFAULT =
            new ElectionOptions(100, false, true, 0, 3, false, false);

    private static final int MAX_DOWN_ADVERTS = 100;
    private static final long MAX_PREEMPT_DELAY_NS = 1_000_000_000_000L;

    public ElectionOptions {
        Check.argument(
                priority >= 1 && priority <= Vrrp.PRIORITY_OWNER, "priority must be 1 to 255");
        Check.argument(
                preemptDelayNs >= 0 && preemptDelayNs <= MAX_PREEMPT_DELAY_NS,
                "preempt delay must be 0 to 1000 s");
        Check.argument(
                downAdverts >= 1 && downAdverts <= MAX_DOWN_ADVERTS,
                "number of missed adverts must be 1 to 100");
    }

    /**
     * Returns the settings that take effect. As in keepalived, {@code state MASTER} disables {@code
     * nopreempt} and {@code preempt_delay}, the address owner ignores {@code nopreempt}, and {@code
     * nopreempt} disables {@code preempt_delay}.
     */
    public ElectionOptions effective() {
        boolean preempts = preempt || startAsMaster || isOwner();
        return new ElectionOptions(
                priority,
                startAsMaster,
                preempts,
                startAsMaster || !preempt ? 0 : preemptDelayNs,
                downAdverts,
                lowerPriorityNoAdvert,
                higherPrioritySendAdvert);
    }

    public boolean isOwner() {
        return priority == Vrrp.PRIORITY_OWNER;
    }

    public ElectionOptions withPriority(int other) {
        return new ElectionOptions(
                other,
                startAsMaster,
                preempt,
                preemptDelayNs,
                downAdverts,
                lowerPriorityNoAdvert,
                higherPrioritySendAdvert);
    }

    public ElectionOptions withPreempt(boolean other, long delayNs) {
        return new ElectionOptions(
                priority,
                startAsMaster,
                other,
                delayNs,
                downAdverts,
                lowerPriorityNoAdvert,
                higherPrioritySendAdvert);
    }
}
