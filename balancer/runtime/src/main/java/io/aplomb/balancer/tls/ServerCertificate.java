package io.aplomb.balancer.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A certificate as HAProxy's {@code crt} takes it, for other servers of this program. */
public final class ServerCertificate {

    private ServerCertificate() {}

    /**
     * What a server needs that shows it.
     *
     * @param file in PEM: the certificate, its chain, and the key, which may be in {@code FILE.key}
     * @throws GeneralSecurityException for what is no certificate with its key
     */
    public static SSLContext context(Path file) throws IOException, GeneralSecurityException {
        PemBundle bundle = CertificateFiles.withKey(file);
        char[] none = new char[0]; // the store never leaves the memory
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, none);
        store.setKeyEntry(
                "server", bundle.key(), none, bundle.certificates().toArray(Certificate[]::new));
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, none);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
