package io.aplomb.balancer.protocol.http2;

/** The event that a stream's handler gets in place of a request, to log and end it. */
public enum BadRequest {
    /** Its stream is to be reset: RFC 9113 section 8.1.1. */
    RESET,
    /** It is to be answered with 400, as HAProxy does for a bad method, scheme or authority. */
    ANSWER,
    /** Its stream has ended in the read that brought it. */
    ABORTED
}
