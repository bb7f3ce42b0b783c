package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsClient;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Factory for the JDK TLS contexts of health checks, which use blocking I/O on their own threads.
 */
final class CheckTlsContexts {

    private CheckTlsContexts() {}

    /** Creates the context for a server's TLS settings. */
    static CheckTls of(TlsClient settings, TlsFiles files) throws GeneralSecurityException {
        TrustManager[] trust = {PeerTrust.forServers(settings, files)};
        KeyManager @Nullable [] keys =
                settings.certificate() == null
                        ? null
                        : new KeyManager[] {
                            new OneKeyManager(files.presented(settings.certificate()))
                        };
        return new CheckTls(
                context(keys, trust),
                TlsParameters.versions(settings.minVersion(), settings.maxVersion()),
                JdkParameters.suites(settings.negotiation()));
    }

    /**
     * Creates the context for a server without TLS settings, which does not verify certificates.
     */
    static CheckTls unverified() {
        try {
            return new CheckTls(
                    context(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers()),
                    TlsParameters.versions(null, null),
                    List.of());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    private static SSLContext context(KeyManager @Nullable [] keys, TrustManager[] trust)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, new SecureRandom());
        return context;
    }
}
