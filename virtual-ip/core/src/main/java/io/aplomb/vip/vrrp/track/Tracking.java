package io.aplomb.vip.vrrp.track;

import io.aplomb.base.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Pure functions that implement keepalived's tracking weights.
 *
 * <p>The effective priority is the base priority plus the effects of all weighted items, clamped to
 * 1 to 254. An item adds a positive weight while it is up and a negative weight while it is down,
 * and nothing otherwise or while unknown; {@code reverse} inverts the sign. An item with weight 0
 * adds nothing but causes a fault while down, or while up if reversed. Priority 255 is reserved for
 * the address owner: weights neither change nor reach it.
 *
 * <p>A file adds its value multiplied by its weight. A product below -253 is a fault, and one above
 * 253 counts as 253. With weight 0, any non-zero value is a fault.
 *
 * <p>Observed in keepalived 2.2.7 with base 100: {@code weight 200} gives 254 when up; {@code
 * weight -200} gives 1 when down; {@code weight 5 reverse} gives 95 when up and 100 when down;
 * {@code weight -5 reverse} gives 100 when up and 105 when down.
 */
public final class Tracking {

    public static final int MIN_PRIORITY = 1;
    public static final int MAX_PRIORITY = 254;
    public static final int OWNER_PRIORITY = 255;

    /** Maximum absolute effect of a file on the priority. */
    private static final int MAX_FILE_EFFECT = 253;

    private Tracking() {}

    /**
     * Computes the effective priority and the faults.
     *
     * @param basePriority the configured priority, 1 to 255
     * @param status returns the status of the named item
     */
    public static TrackingResult evaluate(
            int basePriority, List<TrackedItem> items, Function<String, TrackStatus> status) {
        Check.argument(
                basePriority >= MIN_PRIORITY && basePriority <= OWNER_PRIORITY,
                "priority must be 1 to 255");
        List<String> faults = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        long sum = basePriority;
        for (TrackedItem item : items) {
            TrackStatus known = status.apply(item.name());
            if (isFault(item, known)) {
                faults.add(item.name());
            } else if (item.causesFault() && known instanceof TrackStatus.Unknown) {
                unknown.add(item.name());
            }
            sum += effect(item, known);
        }
        int priority =
                basePriority == OWNER_PRIORITY
                        ? OWNER_PRIORITY
                        : Math.clamp(sum, MIN_PRIORITY, MAX_PRIORITY);
        return new TrackingResult(priority, faults, unknown);
    }

    /** Returns the amount that the item adds to the priority. */
    static long effect(TrackedItem item, TrackStatus status) {
        long sign = item.reverse() ? -1 : 1;
        return switch (status) {
            case TrackStatus.Unknown() -> 0;
            case TrackStatus.Up() -> Math.max(item.weight(), 0) * sign;
            case TrackStatus.Down() -> Math.min(item.weight(), 0) * sign;
            case TrackStatus.Value(int number) ->
                    Math.min(sign * number * item.weight(), MAX_FILE_EFFECT);
        };
    }

    private static boolean isFault(TrackedItem item, TrackStatus status) {
        if (status instanceof TrackStatus.Value && !item.causesFault()) {
            return effect(item, status) < -MAX_FILE_EFFECT;
        }
        if (!item.causesFault()) {
            return false;
        }
        return switch (status) {
            case TrackStatus.Unknown() -> false;
            case TrackStatus.Up() -> item.reverse();
            case TrackStatus.Down() -> !item.reverse();
            case TrackStatus.Value(int number) -> (number != 0) != item.reverse();
        };
    }
}
