package io.aplomb.balancer.model;

/**
 * All {@code timeout} settings of a proxy, in milliseconds. Zero means not set, which means no
 * limit unless a fallback is listed below.
 *
 * @param httpRequestMs for the complete request head; falls back to client
 * @param httpKeepAliveMs between two requests; falls back to httpRequest, then client
 * @param queueMs waiting for a free slot; falls back to connect
 * @param checkMs reading a check's response after connecting; falls back to inter
 * @param tunnelMs both directions after an upgrade or in TCP mode; falls back to client and server
 * @param clientFinMs half-closed client side; falls back to client
 * @param serverFinMs half-closed server side; falls back to server
 * @param tarpitMs falls back to connect
 */
public record Timeouts(
        long clientMs,
        long connectMs,
        long serverMs,
        long httpRequestMs,
        long httpKeepAliveMs,
        long queueMs,
        long checkMs,
        long tunnelMs,
        long clientFinMs,
        long serverFinMs,
        long tarpitMs) {}
