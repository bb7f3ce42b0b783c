package io.aplomb.balancer.model;

/**
 * {@code option hold}: requests that find no server up wait for one, within these limits.
 *
 * @param timeMs how long a request waits at most
 * @param maxRequests how many wait at a time
 * @param maxBytes how much memory all of them together may take
 */
public record Holding(long timeMs, int maxRequests, long maxBytes) {

    /** When the line gives no {@code max}. */
    public static final int DEFAULT_REQUESTS = 10_000;

    /** When the line gives no {@code bytes}: 64 MiB. */
    public static final int DEFAULT_BYTES = 64 << 20;
}
