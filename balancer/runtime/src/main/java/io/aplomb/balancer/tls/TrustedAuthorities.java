package io.aplomb.balancer.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts for Aplomb's own clients that trust the authorities in a file. */
public final class TrustedAuthorities {

    private TrustedAuthorities() {}

    /**
     * Creates a client context.
     *
     * @param file the CA certificates in PEM format
     */
    public static SSLContext context(String file) throws IOException, GeneralSecurityException {
        KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
        anchors.load(null, null);
        for (X509Certificate each : TlsFileReader.authorities(file).certificates()) {
            anchors.setCertificateEntry("ca" + anchors.size(), each);
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers(anchors), null);
        return context;
    }

    /**
     * Returns the authorities of the JVM's default trust store, which closely matches Mozilla's.
     */
    static List<X509Certificate> systemDefaults() throws GeneralSecurityException {
        return List.of(((X509TrustManager) managers(null)[0]).getAcceptedIssuers());
    }

    private static TrustManager[] managers(@Nullable KeyStore anchors)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(anchors);
        return factory.getTrustManagers();
    }
}
