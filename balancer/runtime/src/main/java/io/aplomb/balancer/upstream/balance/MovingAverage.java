package io.aplomb.balancer.upstream.balance;

/**
 * Exponentially weighted moving average of a server's response time or reported load. Thread-safe.
 */
public final class MovingAverage {
    /** The value before the first sample. */
    public static final double UNKNOWN = -1;

    /** Short enough that a formerly slow server is tried again within seconds. */
    private static final double HALF_LIFE_MS = 2_000;

    /**
     * Maximum weight of the previous average against a new sample; about ten samples replace it.
     */
    private static final double INERTIA = 0.75;

    private volatile double value = UNKNOWN;
    private volatile long sampledMs;

    /** Adds a non-negative sample. */
    public synchronized void add(double sample, long nowMs) {
        double past = value < 0 ? 0 : Math.min(INERTIA, freshness(nowMs));
        value = past * value + (1 - past) * sample;
        sampledMs = nowMs;
    }

    /** Returns the average, or {@link #UNKNOWN}. */
    public double value() {
        return value;
    }

    /** Returns a factor that is 1 at the time of the last sample and decays towards 0. */
    double freshness(long nowMs) {
        return Math.pow(0.5, Math.max(0, nowMs - sampledMs) / HALF_LIFE_MS);
    }
}
