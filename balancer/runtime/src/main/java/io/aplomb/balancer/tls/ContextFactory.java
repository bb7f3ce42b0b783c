package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsTuning;
import io.aplomb.balancer.netty.NativeContext;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslServerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Factory that builds Netty TLS contexts from settings and the files that they name. */
final class ContextFactory {

    /**
     * Session cache size for all servers with equal settings; each new connection consumes one
     * session.
     */
    private static final int SERVER_SESSIONS = 1_024;

    /**
     * Exceeds the maximum ticket lifetime (RFC 8446 section 4.6.1), which is the only way to make
     * the JDK issue no tickets.
     */
    private static final Duration BEYOND_TICKETS = Duration.ofDays(8);

    private ContextFactory() {}

    /**
     * Builds the context for one certificate of a {@code bind} line.
     *
     * @throws GeneralSecurityException if the engine does not support the settings
     */
    static GcManagedTlsContext server(
            Site.Plan plan, PeerTrust trust, TlsTuning tuning, @Nullable KeyLog keyLog)
            throws IOException, GeneralSecurityException {
        TlsServer settings = plan.settings();
        SslContextBuilder builder =
                serverBuilder(plan, trust, tuning)
                        .enableOcsp(
                                OpenSsl.isAvailable()
                                        && plan.identity().stapling().response() != null);

        SslContext context =
                build(builder, settings.negotiation(), !settings.preferClientCiphers());
        if (context instanceof ReferenceCountedOpenSslServerContext boring) {
            boring.sessionContext().setSessionCacheEnabled(tuning.cachedSessions() > 0);
            boring.sessionContext().setSessionIdContext(sessionScope(plan));

            if (keyLog != null) {
                NativeContext.logKeys(boring, keyLog::handle);
            }
        }
        return new GcManagedTlsContext(context, tuning, null);
    }

    /**
     * Builds the JDK context for TLS 1.3 clients if {@link JdkParameters#areNeeded}. Each JDK
     * context has its own ticket keys, so sessions do not resume across different verification
     * settings.
     */
    static GcManagedTlsContext restrictedServer(Site.Plan plan, PeerTrust trust, TlsTuning tuning)
            throws IOException {
        SslContextBuilder builder = serverBuilder(plan, trust, tuning).sslProvider(SslProvider.JDK);
        if (plan.settings().noTickets() && tuning.cachedSessions() == 0) {
            builder.sessionTimeout(BEYOND_TICKETS.toSeconds());
        }
        offer(plan.settings().negotiation().alpn(), builder);
        return new GcManagedTlsContext(
                builder.build(), tuning, JdkParameters.ofListener(plan.settings()));
    }

    private static SslContextBuilder serverBuilder(
            Site.Plan plan, PeerTrust trust, TlsTuning tuning) {
        return SslContextBuilder.forServer(OneKeyManager.factory(plan.identity()))
                .trustManager(trust)
                .sessionCacheSize(tuning.cachedSessions())
                .sessionTimeout(Duration.ofMillis(tuning.sessionLifetimeMs()).toSeconds())
                .clientAuth(
                        switch (plan.settings().clients().verify()) {
                            case NONE -> ClientAuth.NONE;
                            case OPTIONAL -> ClientAuth.OPTIONAL;
                            case REQUIRED -> ClientAuth.REQUIRE;
                        });
    }

    /**
     * Computes the session id context. Resumed sessions are not verified again and ticket keys are
     * shared, so a session must be tied to the certificate and the client verification settings. A
     * new CRL invalidates it.
     */
    private static byte[] sessionScope(Site.Plan plan) throws GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        TlsServer.ClientVerification clients = plan.settings().clients();
        digest.update(plan.identity().certificates().getFirst().getEncoded());
        for (X509Certificate authority : plan.trust().authorities()) {
            digest.update(authority.getEncoded());
        }
        for (X509CRL list : plan.trust().revocations()) {
            digest.update(list.getSignature());
        }
        String policy =
                "%s %s %s %s %s"
                        .formatted(
                                clients.verify(),
                                clients.ignoredAbove(),
                                clients.ignoredAtLeaf(),
                                clients.maxDepth(),
                                plan.trust().checksRevocation());
        return digest.digest(policy.getBytes(StandardCharsets.US_ASCII));
    }

    /** Builds the context for a {@code server} line. */
    static GcManagedTlsContext client(TlsClient settings, TlsFiles files, TlsTuning tuning)
            throws IOException, GeneralSecurityException {
        SslContextBuilder builder = SslContextBuilder.forClient().sessionCacheSize(SERVER_SESSIONS);
        builder.endpointIdentificationAlgorithm(null); // PeerTrust verifies the host name.
        builder.trustManager(PeerTrust.forServers(settings, files));
        if (settings.certificate() != null) {
            builder.keyManager(OneKeyManager.factory(files.presented(settings.certificate())));
        }
        if (JdkParameters.areNeeded(settings.negotiation())) {
            offer(settings.alpn(), builder);
            return new GcManagedTlsContext(
                    builder.sslProvider(SslProvider.JDK).build(),
                    tuning,
                    JdkParameters.ofServer(settings.negotiation()));
        }
        SslContext context = build(builder, settings.negotiation(), true);
        if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
            sessions.setSessionCacheEnabled(!settings.noReuse());
            sessions.setTicketKeys(); // Without arguments, this only enables tickets.
        }
        return new GcManagedTlsContext(context, tuning, null);
    }

    private static SslContext build(
            SslContextBuilder builder, TlsServer.Negotiation negotiation, boolean ownOrder)
            throws IOException, GeneralSecurityException {
        TlsParameters.apply(builder, negotiation);
        offer(negotiation.alpn(), builder);
        SslContext context = builder.build();
        if (!(context instanceof ReferenceCountedOpenSslContext boring)) {
            return context;
        }
        if (!NativeContext.useCiphers(boring, TlsParameters.cipherString(negotiation.ciphers()))) {
            boring.release();
            throw new GeneralSecurityException(
                    "'ciphers "
                            + negotiation.ciphers()
                            + "' leaves none that BoringSSL has; try ECDHE+AESGCM");
        }
        NativeContext.acceptAllKeyTypes(boring);
        if (!ownOrder) {
            NativeContext.preferClientCiphers(boring);
        } else if (TlsParameters.prefersAes256(negotiation)) {
            NativeContext.preferAes256(boring);
        }
        if (!negotiation.npn().isEmpty()) {
            NativeContext.offerByNpn(boring, negotiation.npn());
        }
        return context;
    }

    private static void offer(List<String> offered, SslContextBuilder builder) {
        if (!offered.isEmpty()) {
            builder.applicationProtocolConfig(
                    new ApplicationProtocolConfig(
                            Protocol.ALPN,
                            SelectorFailureBehavior.NO_ADVERTISE,
                            SelectedListenerFailureBehavior.ACCEPT,
                            offered));
        }
    }
}
