package io.aplomb.balancer.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Loads a certificate in HAProxy's {@code crt} format for Aplomb's other servers. */
public final class ServerCertificate {

    private ServerCertificate() {}

    /**
     * Creates a server TLS context that presents the certificate.
     *
     * @param file PEM with the certificate, its chain and the key, which may instead be in {@code
     *     FILE.key}
     * @throws GeneralSecurityException if the certificate or the key is missing or invalid
     */
    public static SSLContext context(Path file) throws IOException, GeneralSecurityException {
        PemBundle bundle = CertificateFiles.withKey(file);
        char[] noPassword = new char[0]; // The key store exists only in memory.
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, noPassword);
        store.setKeyEntry(
                "server",
                bundle.key(),
                noPassword,
                bundle.certificates().toArray(Certificate[]::new));
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, noPassword);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
