package io.aplomb.balancer.listener;

import io.aplomb.balancer.tls.TlsFailure;

/**
 * Reason why a connection ended before its session started, with HAProxy's codes and messages
 * (manual 7.3.3 {@code fc_err}, {@code fc_err_str}). Fired as a pipeline event.
 */
public enum HandshakeError {
    PROXY_EMPTY(11, true, "Connection closed while waiting for PROXY protocol header"),
    PROXY_ABORTED(12, true, "Connection error while waiting for PROXY protocol header"),
    PROXY_TIMEOUT(13, true, "Timeout while waiting for PROXY protocol header"),
    PROXY_TRUNCATED(14, false, "Truncated PROXY protocol header received"),
    PROXY_NO_HEADER(
            15, false, "Received something which does not look like a PROXY protocol header"),
    PROXY_BAD_HEADER(16, false, "Received an invalid PROXY protocol header"),
    PROXY_BAD_PROTOCOL(17, false, "Received an unhandled protocol in the PROXY protocol header"),
    CIP_EMPTY(18, true, "Connection closed while waiting for NetScaler Client IP header"),
    CIP_ABORTED(19, true, "Connection error while waiting for NetScaler Client IP header"),
    CIP_TIMEOUT(20, true, "Timeout while waiting for a NetScaler Client IP header"),
    CIP_TRUNCATED(21, false, "Truncated NetScaler Client IP header received"),
    CIP_BAD_MAGIC(22, false, "Received an invalid NetScaler Client IP magic number"),
    CIP_BAD_PROTOCOL(23, false, "Received an unhandled protocol in the NetScaler Client IP header"),
    TLS_EMPTY(TlsFailure.CLOSED),
    TLS_TIMEOUT(26, true, "Timeout during SSL handshake"),
    TLS_BAD_CHAIN(TlsFailure.CLIENT_CHAIN),
    TLS_UNTRUSTED(TlsFailure.CLIENT_CERTIFICATE),
    TLS_FAILED(TlsFailure.HANDSHAKE);

    private final int code;
    private final boolean noData;
    private final String text;

    HandshakeError(TlsFailure failure) {
        this(failure.code(), failure == TlsFailure.CLOSED, failure.text());
    }

    HandshakeError(int code, boolean noData, String text) {
        this.code = code;
        this.noData = noData;
        this.text = text;
    }

    /** Returns the value of {@code fc_err}. */
    public int code() {
        return code;
    }

    /** Returns the value of {@code fc_err_str}, which also ends the log line. */
    public String text() {
        return text;
    }

    /**
     * Returns whether the client merely sent nothing, which {@code option dontlognull} does not
     * log.
     */
    public boolean isNoData() {
        return noData;
    }
}
