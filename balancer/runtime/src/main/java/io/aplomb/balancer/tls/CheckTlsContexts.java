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

/** The JDK's TLS for health checks, which run in blocking style on threads of their own. */
final class CheckTlsContexts {

    private CheckTlsContexts() {}

    /** For a server's settings. */
    static CheckTls of(TlsClient settings, TlsFiles files) throws GeneralSecurityException {
        TrustManager[] trust = {PeerTrust.inServers(settings, files)};
        KeyManager @Nullable [] keys =
                settings.certificate() == null
                        ? null
                        : new KeyManager[] {new OneKeyManager(files.shown(settings.certificate()))};
        return new CheckTls(
                context(keys, trust),
                TlsParameters.versions(settings.minVersion(), settings.maxVersion()),
                JdkParameters.suites(settings.negotiation()));
    }

    /** For a server whose line says nothing of TLS: certificates are not verified. */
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
