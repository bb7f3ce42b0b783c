package io.aplomb.balancer.upstream.balance;

/** A server's response time or reported load, exponentially weighted. Any thread. */
public final class MovingAverage {
    /** The value before the first sample. */
    public static final double UNKNOWN = -1;

    /** Short enough for a server that was slow to be tried again within seconds. */
    private static final double HALF_LIFE_MS = 2_000;

    /** What the past weighs at most against a sample: about ten samples replace it. */
    private static final double INERTIA = 0.75;

    private volatile double value = UNKNOWN;
    private volatile long sampledMs;

    /** Takes a sample of zero or more in. */
    public synchronized void add(double sample, long nowMs) {
        double past = value < 0 ? 0 : Math.min(INERTIA, freshness(nowMs));
        value = past * value + (1 - past) * sample;
        sampledMs = nowMs;
    }

    /** The average, or {@link #UNKNOWN}. */
    public double value() {
        return value;
    }

    /** 1 at the last sample, falling towards 0. */
    double freshness(long nowMs) {
        return Math.pow(0.5, Math.max(0, nowMs - sampledMs) / HALF_LIFE_MS);
    }
}
