package io.aplomb.balancer.tls;

import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/** PEM encoder for certificates and keys (RFC 7468). */
public final class PemText {

    private static final int LINE_CHARS = 64;

    private PemText() {}

    /** Returns the contents of a {@code crt} file: the certificate, its chain and its key. */
    public static String of(List<X509Certificate> chain, PrivateKey key)
            throws CertificateEncodingException {
        StringBuilder out = new StringBuilder();
        for (X509Certificate certificate : chain) {
            out.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return out.append(of(key)).toString();
    }

    /** Encodes a key as PKCS#8. */
    public static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    static String block(String label, byte[] der) {
        Base64.Encoder lines =
                Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, lines.encodeToString(der));
    }
}
