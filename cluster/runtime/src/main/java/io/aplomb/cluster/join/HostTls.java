package io.aplomb.cluster.join;

import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.cluster.pki.HostKeyManager;
import io.aplomb.host.security.InsecureTrustManager;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * TLS setup for machines that may not know each other yet. Both present self-signed certificates,
 * and trust is decided after the handshake, by fingerprint or by token.
 */
final class HostTls {

    private static final String LABEL = "EXPORTER-aplomb-enrol";
    private static final int EXPORTED_BYTES = 32;

    private HostTls() {}

    static SSLContext context(HostKeyManager keys) throws GeneralSecurityException {
        return ClusterTls.context(keys, new InsecureTrustManager());
    }

    /**
     * Returns the fingerprint of the peer, which has proved possession of the key in the handshake.
     */
    static String fingerprint(SSLSocket socket) throws SSLException {
        return HostIdentity.fingerprint(
                (X509Certificate) socket.getSession().getPeerCertificates()[0]);
    }

    /**
     * Returns exported keying material, which is identical at both ends and unique to the
     * connection (RFC 8446, 7.5).
     */
    static byte[] exported(SSLSocket socket) throws SSLException {
        return ((ExtendedSSLSession) socket.getSession())
                .exportKeyingMaterialData(
                        LABEL, LABEL.getBytes(StandardCharsets.US_ASCII), EXPORTED_BYTES);
    }
}
