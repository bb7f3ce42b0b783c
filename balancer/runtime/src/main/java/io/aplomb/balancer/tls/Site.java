package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsTuning;
import io.aplomb.balancer.netty.SslEngineDetails;
import io.aplomb.base.Bytes;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One certificate of a listener with its settings and TLS contexts. Thread-safe. */
final class Site {

    private static final Logger LOG = LoggerFactory.getLogger(Site.class);

    private final Plan plan;
    private final TlsTuning tuning;
    private final List<String> versions;
    private final PeerTrust trust;
    private final @Nullable OcspResponse staple;
    private final GcManagedTlsContext context;

    /** Serves TLS 1.3 clients instead if {@code ciphersuites} excludes some suites. */
    private final @Nullable GcManagedTlsContext restricted;

    private final @Nullable KeyLog keyLog;
    private final @Nullable TicketKeys ticketKeys;
    private volatile List<Bytes> installedKeys = List.of();

    /** The inputs from which a site is built. A site can be reused for an equal plan. */
    record Plan(PemBundle identity, TlsServer settings, Trust trust) {
        Plan withVersionsOf(TlsServer.Negotiation other) {
            TlsServer.Negotiation own = settings.negotiation();
            TlsServer.Negotiation mixed =
                    new TlsServer.Negotiation(
                            own.ciphers(),
                            own.cipherSuites(),
                            own.curves(),
                            other.minVersion(),
                            other.maxVersion(),
                            own.alpn(),
                            own.npn());
            return new Plan(identity, settings.with(settings.clients(), mixed), trust);
        }
    }

    /**
     * Builds the site.
     *
     * @param ticketKeys null if no tickets are issued
     */
    Site(Plan plan, TlsTuning tuning, @Nullable TicketKeys ticketKeys)
            throws IOException, GeneralSecurityException {
        TlsServer.Negotiation negotiation = plan.settings().negotiation();
        this.plan = plan;
        this.tuning = tuning;
        this.ticketKeys = ticketKeys;
        this.versions = TlsParameters.versions(negotiation.minVersion(), negotiation.maxVersion());
        this.trust =
                PeerTrust.forClients(
                        plan.trust(),
                        plan.settings().clients(),
                        TlsParameters.standardCurves(negotiation));
        this.staple = plan.identity().stapling().response();
        this.keyLog = tuning.keyLog() ? new KeyLog() : null;
        this.context = ContextFactory.server(plan, trust, tuning, keyLog);
        this.restricted =
                JdkParameters.areNeeded(negotiation)
                        ? ContextFactory.restrictedServer(plan, trust, tuning)
                        : null;
        if (restricted != null && staple != null) {
            LOG.warn(
                    "{}: with fewer than three 'ciphersuites' no OCSP response is stapled in TLS 1.3",
                    certificate().getSubjectX500Principal());
        }
    }

    Plan plan() {
        return plan;
    }

    PeerTrust trust() {
        return trust;
    }

    List<String> versions() {
        return versions;
    }

    TlsTuning tuning() {
        return tuning;
    }

    int captureBytes() {
        return tuning.captureBytes();
    }

    X509Certificate certificate() {
        return plan.identity().certificates().getFirst();
    }

    boolean isEcdsa() {
        return plan.identity().key() instanceof ECKey;
    }

    /** Returns a site with the same settings and a generated certificate. */
    Site withIdentity(PemBundle identity) throws IOException, GeneralSecurityException {
        return new Site(new Plan(identity, plan.settings(), plan.trust()), tuning, ticketKeys);
    }

    SslHandler newHandler(ByteBufAllocator allocator, ClientHello hello, TlsSessionFacts facts) {
        Instant now = Instant.now();
        if (ticketKeys != null && !ticketKeys.at(now).equals(installedKeys)) {
            install(ticketKeys, now);
        }
        boolean tls13 = hello.version(versions).equals(JdkParameters.TLS_1_3);
        SslHandler handler =
                restricted != null && tls13
                        ? restricted.newHandler(allocator)
                        : context.newHandler(allocator);
        handler.setHandshakeTimeoutMillis(0); // Bounded by 'timeout client'.
        // In TLS 1.3, tickets replace the session cache. Their key cannot decrypt recorded
        // traffic, because each resumption has its own key exchange (RFC 8446 section 4.2.9).
        if (ticketKeys == null || (plan.settings().noTickets() && !tls13)) {
            SslEngineDetails.withoutTickets(handler.engine());
        }
        if (handler.engine() instanceof ReferenceCountedOpenSslEngine engine) {
            if (staple != null && now.isBefore(staple.nextUpdate())) {
                engine.setOcspResponse(staple.der().toArray());
            }
            if (keyLog != null) {
                keyLog.register(engine.sslPointer(), handler, facts);
            }
        }
        return handler;
    }

    private synchronized void install(TicketKeys source, Instant now) {
        List<Bytes> keys = source.at(now);
        context.useTicketKeys(keys);
        installedKeys = keys;
    }
}
