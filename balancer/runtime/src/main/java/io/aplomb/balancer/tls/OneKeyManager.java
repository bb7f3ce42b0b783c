package io.aplomb.balancer.tls;

import io.aplomb.balancer.netty.SslEngineDetails;
import io.aplomb.base.Check;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Key manager that always presents one certificate regardless of the peer's preferences, as OpenSSL
 * does.
 */
final class OneKeyManager extends X509ExtendedKeyManager {

    private static final String ALIAS = "only";

    private final PemBundle identity;

    OneKeyManager(PemBundle identity) {
        this.identity = identity;
    }

    /**
     * Returns a caching factory; without the cache, Netty would parse the chain and key for every
     * handshake.
     */
    static KeyManagerFactory factory(PemBundle identity) {
        return new OpenSslCachingX509KeyManagerFactory(
                new KeyManagerFactoryWrapper(new OneKeyManager(identity)));
    }

    @Override
    public String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        SslEngineDetails.certificateChosen(engine);
        return ALIAS;
    }

    @Override
    public String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return identity.certificates().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return Check.present(identity.key(), "key of a certificate");
    }
}
