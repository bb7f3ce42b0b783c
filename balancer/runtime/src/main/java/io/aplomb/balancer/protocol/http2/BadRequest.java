package io.aplomb.balancer.protocol.http2;

/**
 * Event that a stream's handler receives instead of a request, so that it can log and end the
 * request.
 */
public enum BadRequest {
    /** The stream must be reset (RFC 9113 section 8.1.1). */
    RESET,
    /** The response must be 400, as in HAProxy for an invalid method, scheme or authority. */
    ANSWER,
    /** The stream was aborted in the same read that opened it. */
    ABORTED
}
