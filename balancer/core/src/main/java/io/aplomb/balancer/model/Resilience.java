package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * Reactions of a backend to failures of live traffic. Each component is null if not configured.
 *
 * @param relativeEjection {@code option outlier-ejection relative}, which excludes {@code ejection}
 */
public record Resilience(
        @Nullable Ejection ejection,
        @Nullable Breaker breaker,
        @Nullable Budget budget,
        boolean relativeEjection) {

    /**
     * {@code option outlier-ejection}: temporarily removes a server that keeps failing.
     *
     * @param errors the number of consecutive failures that ejects it
     * @param timeMs the duration of the first ejection, which doubles with each further one
     * @param maxTimeMs the maximum duration
     * @param maxSharePercent the maximum share of servers ejected at once
     */
    public record Ejection(int errors, long timeMs, long maxTimeMs, int maxSharePercent) {
        /** Defaults for omitted parameters. */
        public static final Ejection DEFAULT = new Ejection(5, 30_000, 300_000, 50);
    }

    /**
     * {@code option circuit-breaker}: temporarily stops traffic to a backend that keeps failing.
     *
     * @param failuresPercent the failure rate in the window at which the circuit opens
     * @param minRequests the number of requests in the window below which it stays closed
     * @param openMs how long requests are rejected
     * @param probes the number of requests that must then succeed
     */
    public record Breaker(
            int failuresPercent, int minRequests, long windowMs, long openMs, int probes) {
        /** Defaults for omitted parameters. */
        public static final Breaker DEFAULT = new Breaker(50, 20, 10_000, 5_000, 3);
    }

    /**
     * {@code option retry-budget}: limits retries to a share of the requests.
     *
     * @param minRetries the retries allowed per window regardless of the request count
     */
    public record Budget(int sharePercent, int minRetries, long windowMs) {
        /** Defaults for omitted parameters. */
        public static final Budget DEFAULT = new Budget(20, 10, 10_000);
    }
}
