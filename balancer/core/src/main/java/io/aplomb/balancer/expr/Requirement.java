package io.aplomb.balancer.expr;

/**
 * Kind of data that a fetch reads, which determines where the fetch may be used (see the headings
 * of manual section 7.3).
 */
public enum Requirement {
    /** The process, its proxies and its clock. Always available. */
    INTERNAL("internal state"),
    /** The client's connection. */
    CLIENT_CONNECTION("client-side connection"),
    /** The TLS session of the client's connection, after the handshake. */
    CLIENT_SESSION("client session"),
    /** The stream and what it tracks. */
    STREAM("stream"),
    /** Bytes received from the client. */
    REQUEST_PAYLOAD("request payload"),
    /** The request's head. */
    REQUEST_HEAD("HTTP request headers"),
    /** The part of the request body received so far. */
    REQUEST_BODY("HTTP request body"),
    /** The selected backend. */
    BACKEND("backend"),
    /** The selected server. */
    SERVER("server"),
    /** The connection to the server. */
    SERVER_CONNECTION("server-side connection"),
    /** Bytes received from the server. */
    RESPONSE_PAYLOAD("response payload"),
    /** The response's head. */
    RESPONSE_HEAD("HTTP response headers"),
    /** The part of the response body received so far. */
    RESPONSE_BODY("HTTP response body"),
    /** The timers and counters of a finished stream. */
    LOG("end of session");

    private final String label;

    Requirement(String label) {
        this.label = label;
    }

    /** Returns the name used in messages, such as "HTTP request headers". */
    public String label() {
        return label;
    }
}
