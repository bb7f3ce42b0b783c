package io.aplomb.vip.vrrp.track;

import io.aplomb.base.Check;

/**
 * Derives an up or down status from script results, using keepalived's {@code rise} and {@code
 * fall}. Not thread-safe.
 *
 * <p>The first result takes effect immediately, so startup does not wait for {@code rise} runs
 * (observed in keepalived 2.2.7). After that, going down takes {@code fall} consecutive failures
 * and going up takes {@code rise} consecutive successes.
 */
public final class RiseFall {

    private final int rise;
    private final int fall;
    private TrackStatus status;
    private boolean ranBefore;
    private int streak;

    /**
     * Creates a tracker that has no result yet.
     *
     * @param rise at least 1
     * @param fall at least 1
     * @param initFail whether the status is down until the first result (keepalived's {@code
     *     init_fail})
     */
    public RiseFall(int rise, int fall, boolean initFail) {
        Check.argument(rise >= 1 && fall >= 1, "rise and fall are at least 1");
        this.rise = rise;
        this.fall = fall;
        status = initFail ? TrackStatus.DOWN : TrackStatus.UNKNOWN;
    }

    /**
     * Returns a tracker that continues from a known status, so that a change requires the full rise
     * or fall count.
     */
    public static RiseFall resumed(int rise, int fall, TrackStatus known) {
        RiseFall result = new RiseFall(rise, fall, false);
        result.status = known;
        result.ranBefore = true;
        return result;
    }

    /**
     * Records a result. The caller reports a timeout as a failure.
     *
     * @return whether the status changed
     */
    public boolean report(boolean success) {
        TrackStatus result = TrackStatus.of(success);
        if (result.equals(status)) {
            ranBefore = true;
            streak = 0;
            return false;
        }
        streak++;
        if (ranBefore && streak < (success ? rise : fall)) {
            return false;
        }
        ranBefore = true;
        streak = 0;
        status = result;
        return true;
    }

    public TrackStatus status() {
        return status;
    }
}
