package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer.ClientVerification;
import io.aplomb.balancer.netty.SslEngineDetails;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Trust manager that verifies client and server certificates during the handshake. Thread-safe. */
final class PeerTrust extends X509ExtendedTrustManager {

    private final Trust trust;
    private final ClientVerification clients;
    private final @Nullable String verifyHost;
    private final boolean strictNames;
    private final int maxDepth;

    /** Curves allowed for a client's key before TLS 1.3; empty for any. */
    private final List<String> curves;

    private PeerTrust(
            Trust trust,
            ClientVerification clients,
            @Nullable String verifyHost,
            boolean strictNames,
            int maxDepth,
            List<String> curves) {
        this.curves = curves;
        this.maxDepth = maxDepth;
        this.trust = trust;
        this.clients = clients;
        this.verifyHost = verifyHost;
        this.strictNames = strictNames;
    }

    static PeerTrust forClients(Trust trust, ClientVerification clients, List<String> curves) {
        return new PeerTrust(trust, clients, null, false, clients.maxDepth(), curves);
    }

    static TrustManager forServers(TlsClient settings, TlsFiles files)
            throws GeneralSecurityException {
        return settings.verify()
                ? new PeerTrust(
                        files.trust(settings),
                        ClientVerification.NONE,
                        settings.verifyHost(),
                        settings.strictNames(),
                        settings.maxDepth(),
                        List.of())
                : InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
    }

    /**
     * Returns the peer host to pass to an engine, which caches sessions under it. A session is thus
     * resumed only for the server and name for which it was verified. The slash keeps it from being
     * sent as SNI.
     */
    static String sessionKey(String server, @Nullable String serverName) {
        return "/" + server + "\n" + Objects.requireNonNullElse(serverName, "");
    }

    /** Returns whether an accepted client may have had ignored verification errors. */
    boolean isLenient() {
        return !clients.ignoredAbove().isEmpty() || !clients.ignoredAtLeaf().isEmpty();
    }

    Verification verifyClient(List<X509Certificate> sent) {
        return verify(sent, ChainVerifier.Purpose.CLIENT);
    }

    private Verification verify(List<X509Certificate> sent, ChainVerifier.Purpose purpose) {
        Verification found = ChainVerifier.verify(sent, trust, purpose, Instant.now());
        // As in OpenSSL, the depth excludes the leaf and the root.
        if (found.path().size() - 2 <= maxDepth) {
            return found;
        }
        List<Verification.Violation> violations = new ArrayList<>(found.violations());
        violations.addFirst(
                new Verification.Violation(VerifyError.CERT_CHAIN_TOO_LONG, maxDepth + 1));
        return new Verification(found.path(), List.copyOf(violations));
    }

    @Override
    public void checkClientTrusted(
            X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        Verification found = verifyClient(List.of(chain));
        List<Verification.Violation> seen = new ArrayList<>();
        for (Verification.Violation violation : found.violations()) {
            seen.add(violation);
            if (!clients.ignores(violation.code(), violation.depth())) {
                throw new RejectedCertificate(
                                violation.error().name(),
                                violation.depth() == 0
                                        ? TlsFailure.CLIENT_CERTIFICATE
                                        : TlsFailure.CLIENT_CHAIN,
                                new Verification(found.path(), seen),
                                engine)
                        .withAlert();
            }
        }
        if (engine != null && usesDisallowedCurve(chain[0]) && !SslEngineDetails.isTls13(engine)) {
            throw RejectedCertificate.wrongCurve(found);
        }
    }

    /**
     * OpenSSL applies {@code curves} to certificates too; BoringSSL applies it only to the key
     * exchange.
     */
    private boolean usesDisallowedCurve(X509Certificate certificate) {
        return !curves.isEmpty()
                && certificate.getPublicKey() instanceof ECKey key
                && !curves.contains("secp" + key.getParams().getOrder().bitLength() + "r1");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        checkClientTrusted(chain, authType, (SSLEngine) null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        String key = engine.getPeerHost();
        checkServer(chain, key.substring(key.indexOf('\n') + 1), engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        List<SNIServerName> sent =
                ((ExtendedSSLSession) ((SSLSocket) socket).getHandshakeSession())
                        .getRequestedServerNames();
        checkServer(
                chain,
                sent.isEmpty()
                        ? ""
                        : new String(sent.getFirst().getEncoded(), StandardCharsets.US_ASCII),
                null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        checkServer(chain, "", null);
    }

    /**
     * Verifies the chain and the name: the SNI name, or else {@code verifyhost}, or else none
     * (manual 5.2, "verify").
     */
    private void checkServer(X509Certificate[] chain, String serverName, @Nullable SSLEngine engine)
            throws CertificateException {
        Verification found = verify(List.of(chain), ChainVerifier.Purpose.SERVER);
        if (!found.violations().isEmpty()) {
            throw new RejectedCertificate(
                            found.violations().getFirst().error().name(),
                            TlsFailure.HANDSHAKE,
                            new Verification(found.path(), found.violations().subList(0, 1)),
                            engine)
                    .withAlert();
        }
        String expected = serverName.isEmpty() ? verifyHost : serverName;
        if (expected != null && !isFor(chain[0], expected)) {
            throw new RejectedCertificate(
                    "the certificate is not for " + expected,
                    serverName.isEmpty() ? TlsFailure.NOT_VERIFY_HOST : TlsFailure.NOT_SERVER_NAME,
                    found,
                    engine);
        }
    }

    private boolean isFor(X509Certificate certificate, String name) {
        return strictNames
                ? CertificateNames.covers(certificate, name)
                : CertificateNames.coversWithCommonName(certificate, name);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.advertised().toArray(X509Certificate[]::new);
    }
}
