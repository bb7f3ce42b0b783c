package io.aplomb.monitoring.availability;

import io.aplomb.base.Check;
import io.aplomb.monitoring.watch.AvailabilityState;

/**
 * Time range with the durations measured in it; any remainder is unmeasured. Times are in epoch
 * milliseconds.
 *
 * @param outages number of outages that start in the range
 */
record AvailabilitySegment(
        long fromMs, long toMs, long upMs, long downMs, long plannedMs, int outages) {

    AvailabilitySegment {
        Check.argument(fromMs <= toMs, "segment ends before it starts");
        Check.argument(
                upMs >= 0
                        && downMs >= 0
                        && plannedMs >= 0
                        && upMs + downMs + plannedMs <= toMs - fromMs,
                "measured durations exceed the segment's length");
    }

    /**
     * Returns a segment with a single state.
     *
     * @param startsOutage whether an outage starts with this segment
     */
    static AvailabilitySegment of(
            long fromMs, long toMs, AvailabilityState presence, boolean startsOutage) {
        long ms = toMs - fromMs;
        return switch (presence) {
            case UP -> new AvailabilitySegment(fromMs, toMs, ms, 0, 0, 0);
            case DOWN -> new AvailabilitySegment(fromMs, toMs, 0, ms, 0, startsOutage ? 1 : 0);
            case PLANNED -> new AvailabilitySegment(fromMs, toMs, 0, 0, ms, 0);
            case UNKNOWN -> new AvailabilitySegment(fromMs, toMs, 0, 0, 0, 0);
        };
    }

    long ms() {
        return toMs - fromMs;
    }

    /**
     * Returns the part within a range. The durations of a mixed segment are scaled proportionally.
     */
    AvailabilitySegment within(long startMs, long endMs) {
        long from = Math.clamp(startMs, fromMs, toMs);
        long to = Math.clamp(endMs, from, toMs);
        if (from == fromMs && to == toMs) {
            return this;
        }
        long part = to - from;
        long up = share(upMs, part);
        long down = share(downMs, part);
        long planned = share(plannedMs, part);
        int scaledOutages = outages == 0 || down == 0 ? 0 : Math.max(1, (int) share(outages, part));
        return new AvailabilitySegment(from, to, up, down, planned, scaledOutages);
    }

    /**
     * Scales a value, rounding down so that the parts never exceed the whole. Exact for a segment
     * with a single state.
     */
    private long share(long value, long partMs) {
        return value == ms() ? partMs : (long) ((double) value * partMs / ms());
    }

    /**
     * Returns the most significant state in the segment: down, then up, then planned, then unknown.
     */
    AvailabilityState worst() {
        if (downMs > 0) {
            return AvailabilityState.DOWN;
        }
        if (upMs > 0) {
            return AvailabilityState.UP;
        }
        return plannedMs > 0 ? AvailabilityState.PLANNED : AvailabilityState.UNKNOWN;
    }

    AvailabilitySegment withoutOutages() {
        return new AvailabilitySegment(fromMs, toMs, upMs, downMs, plannedMs, 0);
    }

    /** Returns the segment that spans this one, a later one and the gap between them. */
    AvailabilitySegment mergeWith(AvailabilitySegment later) {
        return new AvailabilitySegment(
                fromMs,
                later.toMs,
                upMs + later.upMs,
                downMs + later.downMs,
                plannedMs + later.plannedMs,
                outages + later.outages);
    }
}
