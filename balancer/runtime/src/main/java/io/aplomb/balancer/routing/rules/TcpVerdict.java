package io.aplomb.balancer.routing.rules;

/** Result of a {@code tcp-request} or {@code tcp-response} rule set. */
public enum TcpVerdict {
    /** Continue. */
    ACCEPT,
    /** Continue after reading a PROXY protocol header. */
    EXPECT_PROXY,
    /** Continue after reading a NetScaler Client IP header. */
    EXPECT_NETSCALER,
    /** Continue in HTTP mode. */
    SWITCH_TO_HTTP,
    /** Continue in HTTP mode, requiring HTTP/1. */
    SWITCH_TO_HTTP1,
    /** Continue in HTTP mode, requiring HTTP/2. */
    SWITCH_TO_HTTP2,
    /** Close the connection, with a reset for a connection rule. */
    REJECT,
    /** Drop the connection without notifying the peer. */
    SILENT_DROP,
    /** {@code tcp-response content close}: close the server's side. */
    CLOSE,
    /**
     * A condition needs more data. Run the rules again when it arrives, or with the input marked
     * final.
     */
    MORE_INPUT,
    /**
     * A rule is waiting for {@link io.aplomb.balancer.routing.stream.RuleState#pause}. Run the
     * rules again afterwards.
     */
    PAUSE,
    /** A condition could not be evaluated. */
    FAILED
}
