package io.aplomb.monitoring.availability;

import io.aplomb.base.Check;
import io.aplomb.monitoring.watch.Presence;

/**
 * A piece of time, and what was measured in it; what is left of it nobody measured. Times are in
 * milliseconds since 1970.
 *
 * @param outages that begin in it
 */
record Stretch(long fromMs, long toMs, long upMs, long downMs, long plannedMs, int outages) {

    Stretch {
        Check.argument(fromMs <= toMs, "it ends before its begin");
        Check.argument(
                upMs >= 0
                        && downMs >= 0
                        && plannedMs >= 0
                        && upMs + downMs + plannedMs <= toMs - fromMs,
                "more was measured than there is time");
    }

    /**
     * A piece in which all was the same.
     *
     * @param begins whether it was something else before
     */
    static Stretch of(long fromMs, long toMs, Presence presence, boolean begins) {
        long ms = toMs - fromMs;
        return switch (presence) {
            case UP -> new Stretch(fromMs, toMs, ms, 0, 0, 0);
            case DOWN -> new Stretch(fromMs, toMs, 0, ms, 0, begins ? 1 : 0);
            case PLANNED -> new Stretch(fromMs, toMs, 0, 0, ms, 0);
            case UNKNOWN -> new Stretch(fromMs, toMs, 0, 0, 0, 0);
        };
    }

    long ms() {
        return toMs - fromMs;
    }

    /** The part between two moments, by its share in the time where it is not all the same. */
    Stretch within(long beginMs, long endMs) {
        long from = Math.clamp(beginMs, fromMs, toMs);
        long to = Math.clamp(endMs, from, toMs);
        if (from == fromMs && to == toMs) {
            return this;
        }
        long part = to - from;
        long up = share(upMs, part);
        long down = share(downMs, part);
        long planned = share(plannedMs, part);
        int begun = outages == 0 || down == 0 ? 0 : Math.max(1, (int) share(outages, part));
        return new Stretch(from, to, up, down, planned, begun);
    }

    /** Rounded down, lest the parts are more than the whole; exact where all is the same. */
    private long share(long value, long partMs) {
        return value == ms() ? partMs : (long) ((double) value * partMs / ms());
    }

    /** What counts most in it. */
    Presence worst() {
        if (downMs > 0) {
            return Presence.DOWN;
        }
        if (upMs > 0) {
            return Presence.UP;
        }
        return plannedMs > 0 ? Presence.PLANNED : Presence.UNKNOWN;
    }

    Stretch withoutOutages() {
        return new Stretch(fromMs, toMs, upMs, downMs, plannedMs, 0);
    }

    /** Both and what is between them. */
    Stretch and(Stretch later) {
        return new Stretch(
                fromMs,
                later.toMs,
                upMs + later.upMs,
                downMs + later.downMs,
                plannedMs + later.plannedMs,
                outages + later.outages);
    }
}
