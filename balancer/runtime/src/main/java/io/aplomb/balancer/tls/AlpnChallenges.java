package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsTuning;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The validation certificates of pending TLS-ALPN-01 challenges (RFC 8737). Thread-safe. */
public final class AlpnChallenges {

    private static final List<String> PROTOCOL = List.of("acme-tls/1");
    private static final TlsServer SETTINGS =
            new TlsServer(
                    List.of(),
                    TlsServer.ClientVerification.NONE,
                    new TlsServer.Negotiation(null, null, null, null, null, PROTOCOL, List.of()),
                    true,
                    true,
                    false,
                    null,
                    null);

    private final Map<String, Site> byDomain = new ConcurrentHashMap<>();

    AlpnChallenges() {}

    /**
     * Serves a certificate to clients that request this domain with the challenge's ALPN protocol.
     *
     * @param pem the certificate and its key
     */
    public void add(String domain, String pem) throws IOException, GeneralSecurityException {
        Site.Plan plan = new Site.Plan(PemBundle.parse(pem).checked(domain), SETTINGS, Trust.NONE);
        byDomain.put(domain, new Site(plan, TlsTuning.DEFAULT, null));
    }

    /** Copies a domain's challenge from the previous configuration. */
    public void copy(String domain, AlpnChallenges previous) {
        byDomain.computeIfAbsent(domain, previous.byDomain::get);
    }

    /** Removes a challenge once validation has finished. */
    public void remove(String domain) {
        byDomain.remove(domain);
    }

    @Nullable Site siteFor(ClientHello hello) {
        return hello.protocols().equals(PROTOCOL) ? byDomain.get(hello.host()) : null;
    }

    /**
     * Closes the connection after the handshake, which has bypassed the listener's {@code verify}
     * setting.
     */
    static final class HandshakeOnly extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            ChannelFuture _ = ctx.close();
        }
    }
}
