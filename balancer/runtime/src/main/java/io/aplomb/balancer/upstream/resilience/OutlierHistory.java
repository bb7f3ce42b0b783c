package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.model.Resilience;

/**
 * One server's consecutive failures and its ejections. Each ejection is twice as long as the one
 * before, until the server has stayed in for as long as the longest. Any thread.
 */
public final class OutlierHistory {
    private long failures;
    private long lastLengthMs;
    private long untilMs = Long.MIN_VALUE;

    /** Whether one more of so many servers may be ejected: one always, but never the last. */
    public static boolean hasRoom(Resilience.Ejection settings, int serving, int ejected) {
        int allowed = Math.max(1, (serving + ejected) * settings.maxSharePercent() / 100);
        return serving > 1 && ejected < allowed;
    }

    /** Ends a run of failures. */
    public synchronized void succeeded() {
        failures = 0;
    }

    /**
     * Returns whether it is an outlier now. What it had begun before an ejection does not count.
     */
    public synchronized boolean failed(Resilience.Ejection settings, long nowMs) {
        return nowMs >= untilMs && ++failures >= settings.errors();
    }

    /** Begins an ejection; returns its length in milliseconds. */
    public synchronized long eject(Resilience.Ejection settings, long nowMs) {
        boolean relapse = nowMs < untilMs + settings.maxTimeMs();
        lastLengthMs =
                relapse ? Math.min(2 * lastLengthMs, settings.maxTimeMs()) : settings.timeMs();
        untilMs = nowMs + lastLengthMs;
        failures = 0;
        return lastLengthMs;
    }

    /** When the last ejection ends. */
    public synchronized long untilMs() {
        return untilMs;
    }
}
