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

/** TLS for clients of this program's own that trust whom a file says. */
public final class TrustedAuthorities {

    private TrustedAuthorities() {}

    /**
     * @param file authorities in PEM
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

    /** Those that Java trusts, which are Mozilla's but for a few. */
    static List<X509Certificate> ofMachine() throws GeneralSecurityException {
        return List.of(((X509TrustManager) managers(null)[0]).getAcceptedIssuers());
    }

    private static TrustManager[] managers(@Nullable KeyStore anchors)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(anchors);
        return factory.getTrustManagers();
    }
}
