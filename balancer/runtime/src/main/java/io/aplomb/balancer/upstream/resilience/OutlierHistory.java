package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.model.Resilience;

/**
 * Consecutive failures and ejections of one server. Each ejection lasts twice as long as the
 * previous one, until the server has stayed in rotation for the maximum ejection time. Thread-safe.
 */
public final class OutlierHistory {
    private long failures;
    private long lastLengthMs;
    private long untilMs = Long.MIN_VALUE;

    /**
     * Returns whether another server may be ejected. At least one ejection is allowed, but never of
     * the last server.
     */
    public static boolean mayEject(Resilience.Ejection settings, int serving, int ejected) {
        int allowed = Math.max(1, (serving + ejected) * settings.maxSharePercent() / 100);
        return serving > 1 && ejected < allowed;
    }

    /** Resets the count of consecutive failures. */
    public synchronized void succeeded() {
        failures = 0;
    }

    /**
     * Records a failure and returns whether the server is now an outlier. Failures during an
     * ejection do not count.
     */
    public synchronized boolean failed(Resilience.Ejection settings, long nowMs) {
        return nowMs >= untilMs && ++failures >= settings.errors();
    }

    /** Starts an ejection and returns its length in milliseconds. */
    public synchronized long eject(Resilience.Ejection settings, long nowMs) {
        boolean relapse = nowMs < untilMs + settings.maxTimeMs();
        lastLengthMs =
                relapse ? Math.min(2 * lastLengthMs, settings.maxTimeMs()) : settings.timeMs();
        untilMs = nowMs + lastLengthMs;
        failures = 0;
        return lastLengthMs;
    }

    /** Returns the end time of the latest ejection. */
    public synchronized long untilMs() {
        return untilMs;
    }
}
