package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.TlsFacts;

/**
 * The counters of a frontend, backend, server or listener. Each comment names the statistics column
 * of management.txt 9.1, if there is one.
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
    /** {@code comp_in}: body bytes passed to the compressor. */
    COMPRESSOR_IN,
    /** {@code comp_out}: bytes that the compressor produced. */
    COMPRESSOR_OUT,
    /** {@code comp_byp}: bytes that bypassed the compressor. */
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
    /** {@code h1_bytes_in}: wire bytes, excluding TLS overhead. */
    H1_BYTES_IN,
    /** {@code h1_bytes_out}. */
    H1_BYTES_OUT,
    /** A frontend's {@link #REQUESTS} for its {@code monitor-uri}. */
    MONITOR_REQUESTS,
    /** A frontend's {@link #REQUESTS} that have finished. */
    ENDED_REQUESTS,
    /**
     * Requests ended by a frontend's {@code tcp-request content} rules; not included in REQUESTS.
     */
    UNADMITTED_REQUESTS,
    /** Bytes of HTTP/1 tunnels read by splicing; not included in H1_BYTES_IN. */
    H1_SPLICED_IN,
    /** Bytes of HTTP/1 tunnels written by splicing. */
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
    /** The {@link #H2_CONNECTIONS} that have closed. */
    H2_ENDED_CONNECTIONS,
    /** The {@link #H2_STREAMS} that have closed. */
    H2_ENDED_STREAMS,
    /** The {@link Visits} that have begun on an HTTP backend. */
    VISITS,
    /** {@code eject_tot}: ejections of outliers. */
    EJECTIONS,
    /** {@code circuit_trips}: times the circuit breaker opened. */
    CIRCUIT_TRIPS,
    /** {@code circuit_denied}: requests rejected by the circuit breaker. */
    CIRCUIT_DENIED,
    /** {@code retry_denied}: retries beyond the budget. */
    RETRIES_DENIED,
    /** {@code mirror_tot}: requests selected for mirroring to this backend. */
    COPIES,
    /** {@code mirror_drop}: selected requests that were not mirrored. */
    COPIES_DROPPED,
    /** {@code hold_tot}: requests that waited for a server to come up. */
    HOLDS,
    /**
     * {@code hold_fail}: held requests that got no server, and requests that exceeded the hold
     * limits.
     */
    HOLDS_FAILED,
    /** Sessions that {@code option pgsql-sessions} has attached to a new server. */
    SESSIONS_MOVED,
    /** Sessions that it could not move, and has closed. */
    SESSIONS_CLOSED;

    private static final Counter[] BY_HUNDRED = {
        RESPONSES_OTHER, RESPONSES_1XX, RESPONSES_2XX, RESPONSES_3XX, RESPONSES_4XX, RESPONSES_5XX
    };

    /** Returns the counter for an HTTP status. */
    public static Counter ofStatus(int status) {
        int hundred = status / 100;
        return hundred >= 1 && hundred <= 5 ? BY_HUNDRED[hundred] : RESPONSES_OTHER;
    }

    /** Returns the counter for a finished TLS handshake. */
    public static Counter ofHandshake(TlsFacts tls) {
        if (!tls.handshakeDone()) {
            return TLS_FAILURES;
        }
        return tls.resumed() ? TLS_RESUMPTIONS : TLS_SESSIONS;
    }
}
