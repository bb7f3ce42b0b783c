package io.aplomb.balancer.routing.rules;

/** What a {@code tcp-request} or {@code tcp-response} rule set says. */
public enum TcpVerdict {
    /** Go on. */
    ACCEPT,
    /** Go on, after reading a PROXY protocol header. */
    EXPECT_PROXY,
    /** Go on, after reading NetScaler's header. */
    EXPECT_NETSCALER,
    /** Go on in HTTP mode. */
    SWITCH_TO_HTTP,
    /** Go on in HTTP mode, where the client has to speak HTTP/1. */
    SWITCH_TO_HTTP1,
    /** Go on in HTTP mode, where the client has to speak HTTP/2. */
    SWITCH_TO_HTTP2,
    /** Close; a connection rule resets. */
    REJECT,
    /** Forget the connection without telling the peer. */
    SILENT_DROP,
    /** {@code tcp-response content close}: close the server's side. */
    CLOSE,
    /** A condition needs bytes that may still come: run again then, or with the input final. */
    MORE_INPUT,
    /**
     * A rule waits for {@link io.aplomb.balancer.routing.stream.RuleState#pause}: run again after
     * that.
     */
    PAUSE,
    /** A condition could not be evaluated. */
    FAILED
}
