package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * How a backend reacts to failures of live traffic. Each part is null where it is not asked for.
 */
public record Resilience(
        @Nullable Ejection ejection, @Nullable Breaker breaker, @Nullable Budget budget) {

    /**
     * {@code option outlier-ejection}: a server that keeps failing gets no traffic for a while.
     *
     * @param errors consecutive failures that eject it
     * @param timeMs length of the first ejection; each further one is twice as long
     * @param maxTimeMs length of the longest
     * @param maxSharePercent of the servers that may be ejected at a time
     */
    public record Ejection(int errors, long timeMs, long maxTimeMs, int maxSharePercent) {
        /** What the line does not say. */
        public static final Ejection DEFAULT = new Ejection(5, 30_000, 300_000, 50);
    }

    /**
     * {@code option circuit-breaker}: a backend that keeps failing gets no traffic for a while.
     *
     * @param failuresPercent of the requests in the window, at which the circuit opens
     * @param minRequests fewer in the window say nothing
     * @param openMs how long requests are refused
     * @param probes requests that must succeed after that
     */
    public record Breaker(
            int failuresPercent, int minRequests, long windowMs, long openMs, int probes) {
        /** What the line does not say. */
        public static final Breaker DEFAULT = new Breaker(50, 20, 10_000, 5_000, 3);
    }

    /**
     * {@code option retry-budget}: retries are bounded by a share of the requests.
     *
     * @param minRetries allowed in a window however few the requests are
     */
    public record Budget(int sharePercent, int minRetries, long windowMs) {
        /** What the line does not say. */
        public static final Budget DEFAULT = new Budget(20, 10, 10_000);
    }
}
