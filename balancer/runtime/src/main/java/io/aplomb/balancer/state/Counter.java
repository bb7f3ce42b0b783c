package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.TlsFacts;

/**
 * What is counted of a frontend, a backend, a server or a listener; names follow the statistics
 * columns of management.txt 9.1 where there is one.
 */
public enum Counter {
    /** {@code stot}: sessions (frontend: accepted; backend and server: assigned). */
    SESSIONS,
    /** {@code conn_tot}: connections accepted by a frontend. */
    CONNECTIONS,
    /** {@code bin}. */
    BYTES_IN,
    /** {@code bout}. */
    BYTES_OUT,
    /** {@code dreq}. */
    DENIED_REQUESTS,
    /** {@code dresp}. */
    DENIED_RESPONSES,
    /** {@code ereq}. */
    REQUEST_ERRORS,
    /** {@code econ}. */
    CONNECT_ERRORS,
    /** {@code eresp}. */
    RESPONSE_ERRORS,
    /** {@code wretr}. */
    RETRIES,
    /** {@code wredis}. */
    REDISPATCHES,
    /** {@code lbtot}: times chosen by the balancing algorithm. */
    LOAD_BALANCED,
    /** {@code req_tot}: HTTP requests received. */
    REQUESTS,
    /** {@code hrsp_1xx}. */
    RESPONSES_1XX,
    /** {@code hrsp_2xx}. */
    RESPONSES_2XX,
    /** {@code hrsp_3xx}. */
    RESPONSES_3XX,
    /** {@code hrsp_4xx}. */
    RESPONSES_4XX,
    /** {@code hrsp_5xx}. */
    RESPONSES_5XX,
    /** {@code hrsp_other}. */
    RESPONSES_OTHER,
    /** {@code cli_abrt}. */
    CLIENT_ABORTS,
    /** {@code srv_abrt}. */
    SERVER_ABORTS,
    /** {@code dcon}. */
    DENIED_CONNECTIONS,
    /** {@code dses}. */
    DENIED_SESSIONS,
    /** {@code connect}: connections opened to servers. */
    CONNECTS,
    /** {@code reuse}: requests sent on an already open server connection. */
    REUSES,
    /** {@code intercepted}: requests answered by the proxy's own services. */
    INTERCEPTED,
    /** {@code wrew}: header rewrites that failed. */
    FAILED_REWRITES,
    /** {@code comp_in}: octets of bodies given to the compressor. */
    COMPRESSOR_IN,
    /** {@code comp_out}: octets it made of them. */
    COMPRESSOR_OUT,
    /** {@code comp_byp}: octets that went around it. */
    COMPRESSOR_BYPASSED,
    /** {@code comp_rsp}: responses compressed. */
    COMPRESSED_RESPONSES,
    /** {@code cache_lookups}. */
    CACHE_LOOKUPS,
    /** {@code cache_hits}. */
    CACHE_HITS,
    /** {@code eint}. */
    INTERNAL_ERRORS,
    /** {@code ssl_sess}: full handshakes. */
    TLS_SESSIONS,
    /** {@code ssl_reused_sess}. */
    TLS_RESUMPTIONS,
    /** {@code SslCacheLookups}. */
    TLS_CACHE_LOOKUPS,
    /** {@code SslCacheMisses}. */
    TLS_CACHE_MISSES,
    /** {@code ssl_failed_handshake}. */
    TLS_FAILURES,
    /** {@code h1_bytes_in}: octets as they were on the wire, without TLS. */
    H1_BYTES_IN,
    /** {@code h1_bytes_out}. */
    H1_BYTES_OUT,
    /** Those of a frontend's {@link #REQUESTS} that are over. */
    ENDED_REQUESTS,
    /**
     * Requests that ended in a frontend's {@code tcp-request content} rules; not among REQUESTS.
     */
    UNADMITTED_REQUESTS,
    /** Bytes of HTTP/1 tunnels that were read by splicing; not among H1_BYTES_IN. */
    H1_SPLICED_IN,
    /** The same, written. */
    H1_SPLICED_OUT,
    /** {@code h2_headers_rcvd}. */
    H2_HEADERS,
    /** {@code h2_data_rcvd}. */
    H2_DATA,
    /** {@code h2_settings_rcvd}. */
    H2_SETTINGS,
    /** {@code h2_rst_stream_rcvd}. */
    H2_RESETS,
    /** {@code h2_goaway_rcvd}. */
    H2_GOAWAYS,
    /** {@code h2_detected_conn_protocol_errors}. */
    H2_CONNECTION_ERRORS,
    /** {@code h2_detected_strm_protocol_errors}. */
    H2_STREAM_ERRORS,
    /** {@code h2_rst_stream_resp}. */
    H2_SENT_RESETS,
    /** {@code h2_goaway_resp}. */
    H2_SENT_GOAWAYS,
    /** {@code h2_total_connections}. */
    H2_CONNECTIONS,
    /** {@code h2_backend_total_streams}. */
    H2_STREAMS,
    /** Those of {@link #H2_CONNECTIONS} that are closed. */
    H2_ENDED_CONNECTIONS,
    /** Those of {@link #H2_STREAMS} that are closed. */
    H2_ENDED_STREAMS,
    /** {@code eject_tot}: ejections of outliers. */
    EJECTIONS,
    /** {@code circuit_trips}: times the circuit breaker opened. */
    CIRCUIT_TRIPS,
    /** {@code circuit_denied}: requests it refused. */
    CIRCUIT_DENIED,
    /** {@code retry_denied}: retries beyond the budget. */
    RETRIES_DENIED,
    /** {@code mirror_tot}: requests of which this backend was to get a copy. */
    COPIES,
    /** {@code mirror_drop}: those of them that were not copied. */
    COPIES_DROPPED,
    /** {@code hold_tot}: requests that waited for a server to come up. */
    HOLDS,
    /** {@code hold_fail}: those of them that got none, and those there was no room for. */
    HOLDS_FAILED;

    private static final Counter[] BY_HUNDRED = {
        RESPONSES_OTHER, RESPONSES_1XX, RESPONSES_2XX, RESPONSES_3XX, RESPONSES_4XX, RESPONSES_5XX
    };

    /** The counter of an HTTP status. */
    public static Counter ofStatus(int status) {
        int hundred = status / 100;
        return hundred >= 1 && hundred <= 5 ? BY_HUNDRED[hundred] : RESPONSES_OTHER;
    }

    /** The counter of a handshake that has ended. */
    public static Counter ofHandshake(TlsFacts tls) {
        if (!tls.handshakeDone()) {
            return TLS_FAILURES;
        }
        return tls.resumed() ? TLS_RESUMPTIONS : TLS_SESSIONS;
    }
}
