package io.aplomb.balancer.tls;

import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reasons for a TLS failure, with HAProxy's codes and messages (manual 7.3.3, {@code fc_err_str}).
 */
public enum TlsFailure {
    CLOSED(24, "Connection closed during SSL handshake"),
    CLIENT_CHAIN(30, "SSL client CA chain cannot be verified"),
    CLIENT_CERTIFICATE(31, "SSL client certificate not trusted"),
    NOT_VERIFY_HOST(32, "Server presented an SSL certificate different from the configured one"),
    NOT_SERVER_NAME(33, "Server presented an SSL certificate different from the expected one"),
    HANDSHAKE(34, "SSL handshake failure"),
    /** An error after the handshake. */
    FATAL(43, "SSL fatal error");

    /** Bounds the search of a cause chain, which is short but could be cyclic. */
    private static final int MAX_CAUSES = 8;

    private final int code;
    private final String text;

    TlsFailure(int code, String text) {
        this.code = code;
        this.text = text;
    }

    /** Classifies an exception from the TLS engine. */
    public static TlsFailure of(Throwable failed) {
        return RejectedCertificate.findIn(failed)
                .map(RejectedCertificate::failure)
                .orElse(
                        causes(failed).anyMatch(ClosedChannelException.class::isInstance)
                                ? CLOSED
                                : HANDSHAKE);
    }

    static Stream<Throwable> causes(@Nullable Throwable failed) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = failed;
                cause != null && causes.size() < MAX_CAUSES;
                cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes.stream();
    }

    /** Returns the value of {@code fc_err} and {@code bc_err}. */
    public int code() {
        return code;
    }

    /** Returns the value of {@code fc_err_str} and {@code bc_err_str}. */
    public String text() {
        return text;
    }
}
