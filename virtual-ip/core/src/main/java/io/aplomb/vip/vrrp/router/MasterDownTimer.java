package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.wire.Advert;
import io.aplomb.vip.vrrp.wire.VrrpVersion;
import org.jspecify.annotations.Nullable;

/**
 * A Backup's record of the current Master and of its deadline (Active_Adver_Interval and
 * Active_Down_Timer, RFC 9568 section 6).
 *
 * <p>One rule extends the RFC: an advert from a lower-ranked Master never shortens the deadline of
 * a higher-ranked one. After a takeover, the former Master's last advert may arrive after the new
 * Master's first. If the former interval is shorter, the RFC's timer would expire before the new
 * Master's second advert, and Backups would briefly become Master in turn. With equal intervals, as
 * the RFC recommends (section 5.2.7), the rule has no effect.
 */
final class MasterDownTimer {

    private final VrrpVersion version;
    private long intervalNs;
    private long armedNs;
    private boolean armedBySkew;
    private long floorNs = Long.MIN_VALUE;

    private @Nullable IpAddress followed;
    private int followedPriority;
    private @Nullable IpAddress lastSender;
    private int lastSenderPriority;

    MasterDownTimer(VrrpVersion version, long ownIntervalNs) {
        this.version = version;
        intervalNs = ownIntervalNs;
    }

    /** Forgets the Master and restarts the timer with this router's own interval. */
    void reset(long ownIntervalNs, long nowNs) {
        intervalNs = ownIntervalNs;
        followed = null;
        followedPriority = 0;
        arm(nowNs, false);
    }

    /** Updates the configured interval, which applies until one is learned from a Master. */
    void ownInterval(long ownIntervalNs) {
        if (version == VrrpVersion.V2 || followed == null) {
            intervalNs = ownIntervalNs;
        }
    }

    /** Records the sender and priority of any advert, for status output. */
    void recordAdvert(Advert advert, IpAddress sender) {
        lastSender = sender;
        lastSenderPriority = advert.priority();
    }

    /** Handles a priority 0 advert by reducing the wait to Skew_Time. */
    void onResignation(long nowNs) {
        followed = null;
        followedPriority = 0;
        arm(nowNs, true);
    }

    /**
     * Accepts the advert's sender as Master and restarts the timer.
     *
     * @param deadlineNs the current deadline for the previous Master
     */
    void follow(Advert advert, IpAddress sender, long nowNs, long deadlineNs) {
        boolean worse =
                followed != null && !sender.equals(followed) && isWorse(advert, sender, followed);
        if (version == VrrpVersion.V3) {
            intervalNs = advert.interval().ns();
        }
        arm(nowNs, false);
        if (worse) {
            floorNs = deadlineNs;
        } else {
            followed = sender;
            followedPriority = advert.priority();
        }
    }

    /** Returns the time at which the Master is considered down, given this router's priority. */
    long deadlineNs(int priority, int downAdverts) {
        long ownNs = armedBySkew ? skewNs(priority) : downNs(priority, downAdverts);
        return Math.max(floorNs, armedNs + ownNs);
    }

    /** Returns Master_Down_Interval. */
    long downNs(int priority, int downAdverts) {
        return Intervals.masterDownNs(version, priority, intervalNs, downAdverts);
    }

    @Nullable IpAddress lastSender() {
        return lastSender;
    }

    int lastSenderPriority() {
        return lastSenderPriority;
    }

    private long skewNs(int priority) {
        return Intervals.skewNs(version, priority, intervalNs);
    }

    private void arm(long nowNs, boolean bySkew) {
        armedNs = nowNs;
        armedBySkew = bySkew;
        floorNs = Long.MIN_VALUE;
    }

    private boolean isWorse(Advert advert, IpAddress sender, IpAddress other) {
        int byPriority = Integer.compare(advert.priority(), followedPriority);
        return byPriority != 0 ? byPriority < 0 : sender.compareTo(other) < 0;
    }
}
