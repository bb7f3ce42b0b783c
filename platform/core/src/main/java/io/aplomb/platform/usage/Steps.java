package io.aplomb.platform.usage;

import java.time.Duration;

/**
 * The division of a period into the points of a plot. Immutable.
 *
 * @param fromMs the beginning of the first point, in milliseconds since the epoch
 */
public record Steps(long fromMs, long stepMs, int points) {
    /** The age of the oldest records. */
    public static final Duration KEPT = Duration.ofDays(30);

    /** Reading the minutes of a longer period would take more than a moment. */
    private static final long MAX_MINUTES_MS = 50 * Usage.HOUR_MS;

    private static final int MAX_POINTS = 1_500;

    /** Divides a period into whole minutes or hours, and about a number of points at most. */
    public static Steps of(long fromMs, long toMs, int points) {
        long spanMs = Math.clamp(toMs - fromMs, 1, KEPT.plusDays(1).toMillis());
        long leastMs = Math.ceilDiv(spanMs, Math.clamp(points, 1, MAX_POINTS));
        long unitMs =
                spanMs > MAX_MINUTES_MS || leastMs >= Usage.HOUR_MS
                        ? Usage.HOUR_MS
                        : Usage.MINUTE_MS;
        long stepMs = Math.ceilDiv(leastMs, unitMs) * unitMs;
        long firstMs = Math.floorDiv(toMs - spanMs, stepMs) * stepMs;
        return new Steps(firstMs, stepMs, (int) Math.ceilDiv(toMs - firstMs, stepMs));
    }

    /** Returns the end of the last point. */
    public long toMs() {
        return fromMs + points * stepMs;
    }

    /** Returns whether the summaries of hours are enough. */
    public boolean hasWholeHours() {
        return stepMs % Usage.HOUR_MS == 0;
    }

    boolean includes(long timeMs) {
        return timeMs >= fromMs && timeMs < toMs();
    }

    int point(long timeMs) {
        return (int) ((timeMs - fromMs) / stepMs);
    }
}
