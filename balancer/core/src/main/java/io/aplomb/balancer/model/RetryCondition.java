package io.aplomb.balancer.model;

/**
 * Condition of {@code retry-on} (manual 4.2 "retry-on"). Status conditions are named {@code
 * RESPONSE_nnn}.
 */
public enum RetryCondition {
    /**
     * The connection or its TLS handshake failed, or it closed before the request could be sent.
     */
    CONN_FAILURE,
    /** The connection closed before any response byte. */
    EMPTY_RESPONSE,
    /** The data received is not an HTTP response. */
    JUNK_RESPONSE,
    /** The server did not respond within {@code timeout server}. */
    RESPONSE_TIMEOUT,
    /** The server rejected early data. */
    ZERO_RTT_REJECTED,
    RESPONSE_401,
    RESPONSE_403,
    RESPONSE_404,
    RESPONSE_408,
    RESPONSE_425,
    RESPONSE_500,
    RESPONSE_501,
    RESPONSE_502,
    RESPONSE_503,
    RESPONSE_504
}
