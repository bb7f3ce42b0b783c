package io.aplomb.host.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * Codec for keys and certificates in the PEM format (RFC 7468). It does not load Bouncy Castle's
 * security provider, which would slow down startup. Thread-safe.
 */
public final class Pem {

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*");
    private static final Pattern BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [A-Z0-9 ]+-----");
    private static final Pattern BLOCK_START = Pattern.compile("(?m)^(?=-----BEGIN )");

    private Pem() {}

    /** Encodes a certificate. */
    public static String of(X509Certificate certificate) throws CertificateEncodingException {
        return block(CERTIFICATE, certificate.getEncoded());
    }

    /** Encodes a key as PKCS #8. */
    public static String of(PrivateKey key) {
        return block(PRIVATE_KEY, key.getEncoded());
    }

    /** Encodes a certificate chain followed by its key. */
    public static String of(List<X509Certificate> chain, PrivateKey key)
            throws CertificateEncodingException {
        StringBuilder out = new StringBuilder();
        for (X509Certificate certificate : chain) {
            out.append(of(certificate));
        }
        return out.append(of(key)).toString();
    }

    /** Encodes one block, ending with a newline. */
    public static String block(String label, byte[] der) {
        StringWriter out = new StringWriter();
        try (PemWriter writer = new PemWriter(out)) {
            writer.writeObject(new PemObject(label, der));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toString();
    }

    /**
     * Decodes all blocks in order. Ignores text between blocks, comment lines, blocks without an
     * end, and blocks with headers (OpenSSL's traditional encrypted keys).
     *
     * @throws GeneralSecurityException if a block is not valid base64
     */
    public static List<PemObject> blocks(String text) throws GeneralSecurityException {
        // PemReader finds a boundary only on a line of its own. That is not the case after a byte
        // order mark, or where files without a final newline were concatenated.
        String lines = BOUNDARY.matcher(COMMENT.matcher(text).replaceAll("")).replaceAll("\n$0\n");
        List<PemObject> blocks = new ArrayList<>();
        for (String part : BLOCK_START.split(lines)) {
            try (PemReader reader = new PemReader(new StringReader(part))) {
                PemObject block = part.contains("\n-----END ") ? reader.readPemObject() : null;
                if (block != null && block.getHeaders().isEmpty()) {
                    blocks.add(block);
                }
            } catch (IOException | DecoderException damaged) {
                String begin = part.lines().findFirst().orElse("");
                throw new GeneralSecurityException(
                        "damaged base64 after " + begin + ": " + damaged.getMessage(), damaged);
            }
        }
        return blocks;
    }

    /**
     * Returns the first certificate in PEM text.
     *
     * @throws GeneralSecurityException if there is none, or it is malformed
     */
    public static X509Certificate certificate(String text) throws GeneralSecurityException {
        return certificate(first(CERTIFICATE, text, "no certificate found"));
    }

    /** Decodes a DER-encoded certificate. */
    public static X509Certificate certificate(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der));
    }

    /**
     * Returns the first PKCS #8 key in PEM text.
     *
     * @param algorithm the JDK's name of the key algorithm, such as {@code EC}
     * @throws GeneralSecurityException if there is none, or it is malformed or of another algorithm
     */
    public static PrivateKey privateKey(String text, String algorithm)
            throws GeneralSecurityException {
        byte[] pkcs8 = first(PRIVATE_KEY, text, "no private key found");
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    private static byte[] first(String label, String text, String missing)
            throws GeneralSecurityException {
        return blocks(text).stream()
                .filter(block -> block.getType().equals(label))
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException(missing))
                .getContent();
    }
}
