package io.aplomb.monitoring.availability;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Availability metrics of a service over a time range.
 *
 * <p>MTBF is the mean uptime per outage and MTTR the mean downtime per outage, so MTBF / (MTBF +
 * MTTR) equals the availability.
 *
 * @param fromMs start of the range in epoch milliseconds
 * @param outages number of outages that start in the range or are in progress at its start
 */
public record AvailabilityMetrics(
        long fromMs, long toMs, long upMs, long downMs, long plannedMs, int outages) {

    /** Computes the metrics from sorted segments, clipped to the range. */
    static AvailabilityMetrics of(List<AvailabilitySegment> segments, long fromMs, long toMs) {
        long up = 0;
        long down = 0;
        long planned = 0;
        int outages = 0;
        for (AvailabilitySegment segment : segments) {
            AvailabilitySegment part = segment.within(fromMs, toMs);
            up += part.upMs();
            down += part.downMs();
            planned += part.plannedMs();
            outages += part.outages();
        }
        // Count an outage that started before the range.
        int atLeast = down > 0 ? 1 : 0;
        return new AvailabilityMetrics(fromMs, toMs, up, down, planned, Math.max(atLeast, outages));
    }

    /** Returns the time during which the service was checked, excluding planned maintenance. */
    public long measuredMs() {
        return upMs + downMs;
    }

    /** Returns the time without measurements. */
    public long unknownMs() {
        return toMs - fromMs - upMs - downMs - plannedMs;
    }

    /** Returns the availability from 0 to 1, or empty if nothing was measured. */
    public OptionalDouble availability() {
        return measuredMs() == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) upMs / measuredMs());
    }

    /** Returns the mean time between failures, or empty if there was no outage. */
    public OptionalLong mtbfMs() {
        return outages == 0 ? OptionalLong.empty() : OptionalLong.of(upMs / outages);
    }

    /** Returns the mean time to repair, or empty if there was no outage. */
    public OptionalLong mttrMs() {
        return outages == 0 ? OptionalLong.empty() : OptionalLong.of(downMs / outages);
    }

    /**
     * Returns the remaining error budget, which is negative if the target is missed.
     *
     * @param target required fraction of uptime, below 1
     */
    public long budgetLeftMs(double target) {
        return Math.round((1 - target) * (toMs - fromMs - plannedMs)) - downMs;
    }
}
