package io.aplomb.balancer.model;

/**
 * Limits of {@code option hold}, with which requests wait for a server when none is up.
 *
 * @param timeMs the maximum wait per request
 * @param maxRequests the maximum number of waiting requests
 * @param maxBytes the maximum total memory of waiting requests
 */
public record HoldLimits(long timeMs, int maxRequests, long maxBytes) {

    /** Default for {@code max}. */
    public static final int DEFAULT_REQUESTS = 10_000;

    /** Default for {@code bytes}: 64 MiB. */
    public static final int DEFAULT_BYTES = 64 << 20;

    /** The default for a backend that follows a cluster resource; longer than any takeover. */
    public static final HoldLimits FOR_ROUTES =
            new HoldLimits(30_000, DEFAULT_REQUESTS, DEFAULT_BYTES);
}
