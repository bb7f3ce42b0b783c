package io.aplomb.balancer.tls;

import io.aplomb.balancer.expr.facts.ClientOffer;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.balancer.transport.Connections;
import io.netty.channel.Channel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * What expressions may read of a connection's handshake, be it over or failed. For the connection's
 * event loop.
 */
public final class TlsSessionFacts implements TlsFacts {

    private static final AttributeKey<TlsSessionFacts> KEY = AttributeKey.valueOf("tls-facts");

    /** OpenSSL's word until a cipher is agreed on. */
    private static final String NO_CIPHER = "(NONE)";

    private @Nullable SslHandler handler;
    private @Nullable SSLSocket socket;
    private @Nullable Site site;
    private @Nullable String serverName;
    private @Nullable ClientOffer offer;
    private boolean askedCache;
    private String attemptedVersion = TlsParameters.VERSIONS.getLast();
    private @Nullable String attemptedCipher;
    private @Nullable Map<String, String> secrets;
    private @Nullable Throwable refusal;
    private @Nullable Verification verification;
    private boolean resumed;
    private @Nullable String curve;
    private @Nullable String npn;

    TlsSessionFacts() {}

    /** Of a connection, or of the one that carries an HTTP/2 stream; null without TLS. */
    public static @Nullable TlsSessionFacts of(Channel channel) {
        Channel carrier = Connections.socketOf(channel);
        return carrier.hasAttr(KEY) ? carrier.attr(KEY).get() : null;
    }

    /** Of a health check's connection, after its handshake; for the check's thread. */
    public static TlsSessionFacts of(SSLSocket established) {
        TlsSessionFacts facts = new TlsSessionFacts();
        facts.socket = established;
        return facts;
    }

    /** Follows the handshake with a server, which has not begun yet. */
    public static TlsSessionFacts connecting(Channel channel, SslHandler handler) {
        TlsSessionFacts facts = new TlsSessionFacts();
        facts.attemptedVersion = Collections.max(List.of(handler.engine().getEnabledProtocols()));
        facts.attachTo(channel);
        facts.follow(handler);
        return facts;
    }

    /** Whether BoringSSL does the work, for {@code -vv}. */
    public static String implementation() {
        return OpenSsl.isAvailable() ? OpenSsl.versionString() : "the JDK's";
    }

    void attachTo(Channel channel) {
        channel.attr(KEY).set(this);
    }

    void accepted(SslHandler chosen, ClientHello hello, Site asked) {
        site = asked;
        serverName = hello.serverName();
        attemptedVersion = hello.version(asked.versions());
        // In TLS 1.3 the id is there for middleboxes alone (RFC 8446 appendix D.4).
        askedCache = hello.namesSession() && !attemptedVersion.equals("TLSv1.3");
        offer = asked.captureBytes() == 0 ? null : hello.offer().within(asked.captureBytes());
        follow(chosen);
    }

    void refused(ClientHello hello, Throwable why) {
        serverName = hello.serverName();
        refusal = why;
    }

    /** Notes the suite that a client was answered with: a failure takes the engine with it. */
    public void handshakeGoesOn() {
        if (attemptedCipher == null && handler != null && !handler.handshakeFuture().isDone()) {
            attemptedCipher = EngineFacts.cipher(handler.engine());
        }
    }

    /** The connection has failed after its handshake; returns whether TLS is why. */
    public boolean failedLater(Throwable why) {
        if (OpenSslError.of(why).isPresent()) {
            refusal = why;
        }
        return refusal != null;
    }

    /**
     * Whether the server ended a handshake of TLS 1.3 that was over for us, and so read no data.
     */
    public boolean certificateRefused() {
        return OpenSslError.of(refusal).filter(OpenSslError::refusesCertificate).isPresent();
    }

    void keepSecret(String label, String secret) {
        if (secrets == null) {
            secrets = new HashMap<>();
        }
        secrets.put(label, secret);
    }

    private void follow(SslHandler shaking) {
        handler = shaking;
        // Read at once: a log line may ask when the engine is gone.
        shaking.handshakeFuture()
                .addListener(
                        done -> {
                            if (done.isSuccess()) {
                                attemptedCipher = null;
                                resumed = EngineFacts.resumed(shaking.engine());
                                curve = EngineFacts.curve(shaking.engine());
                                npn = EngineFacts.npn(shaking.engine());
                            }
                        });
    }

    @Override
    public @Nullable String serverName() {
        // In TLS 1.3, OpenSSL looks for a suite before it keeps the name.
        boolean unread =
                !handshakeDone()
                        && attemptedVersion.equals(JdkParameters.TLS_1_3)
                        && error() == OpenSslError.NO_SHARED_CIPHER.code();
        return unread ? null : serverName;
    }

    @Override
    public String protocol() {
        return session().map(SSLSession::getProtocol).orElse(attemptedVersion);
    }

    @Override
    public String cipher() {
        return session()
                .map(SSLSession::getCipherSuite)
                .map(CipherNames::openSsl)
                .or(() -> rejection().map(RejectedCertificate::cipher))
                .or(() -> Optional.ofNullable(attemptedCipher))
                .orElse(NO_CIPHER);
    }

    @Override
    public int algorithmKeyBits() {
        return CipherNames.keyBits(session().map(SSLSession::getCipherSuite).orElse(NO_CIPHER));
    }

    @Override
    public int usedKeyBits() {
        return algorithmKeyBits();
    }

    @Override
    public @Nullable String alpn() {
        if (socket != null) {
            return socket.getApplicationProtocol().isEmpty()
                    ? null
                    : socket.getApplicationProtocol();
        }
        return handler == null ? null : handler.applicationProtocol();
    }

    @Override
    public byte @Nullable [] sessionId() {
        return session().map(SSLSession::getId).filter(id -> id.length > 0).orElse(null);
    }

    @Override
    public @Nullable String npn() {
        return npn;
    }

    /** Whether the client asked for a session of the cache. */
    public boolean askedCache() {
        return askedCache;
    }

    @Override
    public boolean resumed() {
        return resumed;
    }

    @Override
    public boolean earlyData() {
        return false;
    }

    @Override
    public boolean handshakeDone() {
        return socket != null || (handler != null && handler.handshakeFuture().isSuccess());
    }

    @Override
    public long error() {
        return OpenSslError.of(failure()).map(OpenSslError::code).orElse(0L);
    }

    @Override
    public @Nullable String errorText() {
        return OpenSslError.of(failure()).map(OpenSslError::text).orElse(null);
    }

    @Override
    public @Nullable String curve() {
        return curve;
    }

    @Override
    public @Nullable ClientOffer offer() {
        return offer;
    }

    @Override
    public @Nullable String secret(String label) {
        return secrets == null ? null : secrets.get(label);
    }

    @Override
    public @Nullable X509Certificate localCertificate() {
        return site == null ? null : site.certificate();
    }

    @Override
    public List<X509Certificate> peerChain() {
        return session()
                .map(TlsSessionFacts::sent)
                .or(() -> rejection().map(rejected -> rejected.verification().path()))
                .orElse(List.of());
    }

    @Override
    public @Nullable X509Certificate peerCertificate() {
        List<X509Certificate> chain = peerChain();
        return chain.isEmpty() ? null : chain.getFirst();
    }

    @Override
    public @Nullable X509Certificate rootCertificate() {
        List<X509Certificate> path = verification().path();
        return path.isEmpty() ? null : path.getLast();
    }

    @Override
    public boolean peerCertificateInHandshake() {
        return !resumed && peerCertificate() != null;
    }

    @Override
    public int verifyResult() {
        List<Verification.Fault> faults = errors().faults();
        return faults.isEmpty() ? 0 : faults.getLast().code();
    }

    @Override
    public int leafError() {
        return errors().firstAtLeaf().map(Verification.Fault::code).orElse(0);
    }

    @Override
    public int caError() {
        return errors().firstAbove().map(Verification.Fault::code).orElse(0);
    }

    @Override
    public int caErrorDepth() {
        return errors().firstAbove().map(Verification.Fault::depth).orElse(0);
    }

    @Override
    public byte @Nullable [] clientRandom() {
        return handler != null && handshakeDone()
                ? EngineFacts.clientRandom(handler.engine())
                : null;
    }

    @Override
    public byte @Nullable [] serverRandom() {
        return handler != null && handshakeDone()
                ? EngineFacts.serverRandom(handler.engine())
                : null;
    }

    @Override
    public byte @Nullable [] masterSecret() {
        return handler != null && handshakeDone()
                ? EngineFacts.masterSecret(handler.engine())
                : null;
    }

    @Override
    public byte @Nullable [] channelBinding() {
        return handler != null && handshakeDone()
                ? EngineFacts.channelBinding(handler.engine())
                : null;
    }

    /** Where no error is ignored, whoever came in had none. */
    private Verification errors() {
        return handshakeDone() && (site == null || !site.trust().isLenient())
                ? Verification.NONE
                : verification();
    }

    /**
     * Worked out from the session's chain when first asked for: a resumed session brings no result
     * along.
     */
    private Verification verification() {
        if (!handshakeDone()) {
            return rejection().map(RejectedCertificate::verification).orElse(Verification.NONE);
        }
        if (verification == null) {
            List<X509Certificate> chain = peerChain();
            verification =
                    site == null || chain.isEmpty()
                            ? Verification.NONE
                            : site.trust().ofClient(chain);
        }
        return verification;
    }

    private Optional<SSLSession> session() {
        return handler != null && handshakeDone()
                ? Optional.of(handler.engine().getSession())
                : Optional.ofNullable(socket).map(SSLSocket::getSession);
    }

    private @Nullable Throwable failure() {
        return handler == null || refusal != null ? refusal : handler.handshakeFuture().cause();
    }

    private Optional<RejectedCertificate> rejection() {
        return RejectedCertificate.behind(failure());
    }

    private static List<X509Certificate> sent(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }
}
