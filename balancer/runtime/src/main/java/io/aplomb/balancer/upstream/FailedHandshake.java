package io.aplomb.balancer.upstream;

import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.tls.TlsFailure;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.aplomb.balancer.transport.Addresses;
import java.net.SocketAddress;
import javax.net.ssl.SSLException;

/** Failure of the TLS handshake with a server. */
public final class FailedHandshake extends SSLException {

    private static final long serialVersionUID = 1L;

    private final SocketAddress local;
    private final SocketAddress remote;
    private final transient TlsFacts facts;

    FailedHandshake(SocketAddress local, SocketAddress remote, TlsFacts facts, Throwable cause) {
        super(cause.getMessage(), cause);
        this.local = local;
        this.remote = remote;
        this.facts = facts;
    }

    /** Records a failed attempt in the stream, for {@code bc_err} and {@code ssl_bc_err}. */
    public static void record(Throwable cause, Stream stream) {
        NginxRequest nginx = stream.nginx();
        if (nginx != null) {
            nginx.connectError(cause);
        }
        StreamConnection side = stream.serverSide();
        stream.serverConnected(cause instanceof FailedHandshake || cause instanceof FailedDial);
        if (cause instanceof FailedDial failed) {
            failed.describeIn(stream);
        } else if (cause instanceof FailedHandshake failed) {
            TlsFailure failure = TlsFailure.of(failed);
            side.open(
                    Addresses.ipOf(failed.local),
                    Addresses.portOf(failed.local),
                    Addresses.ipOf(failed.remote),
                    Addresses.portOf(failed.remote),
                    0);
            side.tls(failed.facts);
            side.error(failure.code(), failure.text());
        }
    }

    /**
     * Records a TLS failure after the handshake. In TLS 1.3, that is how a client learns that its
     * certificate was rejected (RFC 8446 section 4.4.2.4).
     */
    public static void recordLateFailure(Throwable cause, Stream stream) {
        if (stream.serverSide().tls() instanceof TlsSessionFacts facts
                && facts.failedLater(cause)) {
            stream.serverSide().error(TlsFailure.FATAL.code(), TlsFailure.FATAL.text());
        }
    }

    /**
     * Returns whether the server rejected the client certificate, which counts as a connection
     * failure rather than a response failure.
     */
    public static boolean isCertificateRejected(Stream stream) {
        return stream.serverSide().tls() instanceof TlsSessionFacts facts
                && facts.certificateRefused();
    }
}
