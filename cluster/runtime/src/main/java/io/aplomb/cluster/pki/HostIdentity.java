package io.aplomb.cluster.pki;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;

/**
 * A machine's identity independent of any cluster: a key and a self-signed certificate. Other
 * machines recognize it by its fingerprint. Immutable.
 */
public record HostIdentity(PrivateKey key, X509Certificate certificate) {

    private static final String FILE = "pki/host.pem";
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z"); // RFC 5280, 4.1.2.5

    /** Loads the identity from a state directory, creating it on first use. */
    public static HostIdentity of(Path state) throws IOException {
        if (!Files.exists(state.resolve(FILE))) {
            renew(state);
        }
        return read(state);
    }

    static HostIdentity read(Path state) throws IOException {
        Path file = state.resolve(FILE);
        try {
            String text = Files.readString(file, StandardCharsets.US_ASCII);
            return new HostIdentity(Pem.privateKey(text, Keys.ALGORITHM), Pem.certificate(text));
        } catch (GeneralSecurityException damaged) {
            throw new IOException(file + ": " + damaged.getMessage(), damaged);
        }
    }

    /** Replaces the identity in a directory by a new one. */
    public static void renew(Path state) throws IOException {
        try {
            create("Aplomb host").store(state);
        } catch (CertificateException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** Replaces the identity in a directory by this one. */
    public void store(Path state) throws IOException {
        try {
            AtomicFile.writeSecret(
                    state.resolve(FILE),
                    (Pem.of(key) + Pem.of(certificate)).getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** Creates a new identity with a common name, without storing it. */
    public static HostIdentity create(String commonName) throws CertificateException {
        KeyPair pair = Keys.generate();
        var name = new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
        return new HostIdentity(
                pair.getPrivate(),
                new CertificateTemplate(name, pair.getPublic(), NEVER)
                        .selfSigned(pair.getPrivate()));
    }

    /**
     * Returns the {@link #fingerprint(X509Certificate) fingerprint} of this identity's certificate.
     */
    public String fingerprint() {
        return fingerprint(certificate);
    }

    /**
     * Returns {@code SHA256:} followed by the certificate's hash in unpadded Base64, in the style
     * of ssh.
     */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return "SHA256:"
                    + Base64.getEncoder()
                            .withoutPadding()
                            .encodeToString(
                                    MessageDigest.getInstance("SHA-256")
                                            .digest(certificate.getEncoded()));
        } catch (NoSuchAlgorithmException | CertificateException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String toString() {
        return "HostIdentity[" + fingerprint() + "]";
    }
}
