package io.aplomb.monitoring.availability;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * What was measured of a service over a time, and what follows from it.
 *
 * <p>MTBF is the time that it was there between two failures, in the mean, and MTTR how long it
 * took to be there again. So MTBF / (MTBF + MTTR) and the share of the measured time without an
 * outage are one number.
 *
 * @param fromMs in milliseconds since 1970
 * @param outages that begin in the time, or last at its begin
 */
public record Figures(long fromMs, long toMs, long upMs, long downMs, long plannedMs, int outages) {

    /** Of pieces that are in order, cut to a time. */
    static Figures of(List<Stretch> pieces, long fromMs, long toMs) {
        long up = 0;
        long down = 0;
        long planned = 0;
        int outages = 0;
        for (Stretch piece : pieces) {
            Stretch part = piece.within(fromMs, toMs);
            up += part.upMs();
            down += part.downMs();
            planned += part.plannedMs();
            outages += part.outages();
        }
        // one that began before
        int atLeast = down > 0 ? 1 : 0;
        return new Figures(fromMs, toMs, up, down, planned, Math.max(atLeast, outages));
    }

    /** Time in which the service was asked, and was to be there. */
    public long measuredMs() {
        return upMs + downMs;
    }

    /** Time of which nobody knows. */
    public long unknownMs() {
        return toMs - fromMs - upMs - downMs - plannedMs;
    }

    /** From 0 to 1; empty where nothing was measured. */
    public OptionalDouble availability() {
        return measuredMs() == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) upMs / measuredMs());
    }

    /** Mean time between failures; empty where there was none. */
    public OptionalLong mtbfMs() {
        return outages == 0 ? OptionalLong.empty() : OptionalLong.of(upMs / outages);
    }

    /** Mean time to repair; empty where there was none. */
    public OptionalLong mttrMs() {
        return outages == 0 ? OptionalLong.empty() : OptionalLong.of(downMs / outages);
    }

    /**
     * What may still be lost in this time without missing a target; negative when it is missed.
     *
     * @param target share of the time, below 1
     */
    public long budgetLeftMs(double target) {
        return Math.round((1 - target) * (toMs - fromMs - plannedMs)) - downMs;
    }
}
