package io.aplomb.balancer.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The parts of TLS that {@code option pgsql-sessions secure} needs. Thread-safe. */
public final class RelayTls {

    private static final Pattern DIGEST = Pattern.compile("SHA-?(224|256|384|512)");

    private static @Nullable SslContext context;

    private RelayTls() {}

    /** Creates the certificate in the background, so that an event loop seldom waits for it. */
    static void prepare() {
        Thread.ofPlatform().daemon().name("relay-certificate").start(RelayTls::context);
    }

    /**
     * Returns the handler for a client. Its certificate is self-signed, and lasts as long as the
     * process.
     */
    public static SslHandler newHandler(ByteBufAllocator allocator) {
        SslHandler handler = context().newHandler(allocator);
        // The session's own timeout applies.
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    private static synchronized SslContext context() {
        if (context == null) {
            try {
                PemBundle identity = TemporaryCertificate.of(List.of("localhost"));
                context =
                        SslContextBuilder.forServer(identity.key(), identity.certificates())
                                .sslProvider(TlsParameters.provider())
                                // No client is asked for a certificate, so the system's authorities
                                // need not be loaded.
                                .trustManager(identity.certificates())
                                .build();
            } catch (GeneralSecurityException | SSLException failed) {
                throw new IllegalStateException("cannot create a certificate", failed);
            }
        }
        return context;
    }

    /**
     * Returns the hash of the peer's certificate (RFC 5929, section 4.1), or no bytes if there is
     * none.
     */
    public static byte[] certificateHash(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            return new byte[0];
        }
        try {
            X509Certificate certificate =
                    (X509Certificate) handler.engine().getSession().getPeerCertificates()[0];
            return MessageDigest.getInstance(digestName(certificate))
                    .digest(certificate.getEncoded());
        } catch (GeneralSecurityException | IOException _) {
            return new byte[0];
        }
    }

    private static String digestName(X509Certificate certificate)
            throws GeneralSecurityException, IOException {
        String name = certificate.getSigAlgName();
        if (name.equals("RSASSA-PSS")) {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(name);
            parameters.init(certificate.getSigAlgParams());
            name = parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm();
        }
        Matcher digest = DIGEST.matcher(name);
        return digest.lookingAt() ? "SHA-" + digest.group(1) : "SHA-256";
    }
}
