package io.aplomb.cluster.pki;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A node's identity within its cluster. Immutable.
 *
 * @param subject the subject of the certificate
 * @param key the node's private key
 * @param certificate the certificate for that key
 * @param authority the certificate of the CA that issued it
 * @param trusted the trust anchors: that CA, and during a rotation the others
 */
public record ClusterIdentity(
        NodeSubject subject,
        PrivateKey key,
        X509Certificate certificate,
        X509Certificate authority,
        Set<X509Certificate> trusted) {

    /** The key and its certificate share one file, so that they are replaced atomically. */
    private static final String FILE = "pki/node.pem";

    private static final String AUTHORITY_FILE = "pki/ca.pem";

    /** Copies the set. */
    public ClusterIdentity {
        trusted = Set.copyOf(trusted);
    }

    /** Returns the node name. */
    public String name() {
        return subject.node();
    }

    /**
     * Creates an identity from a key and the certificate issued for it.
     *
     * @throws GeneralSecurityException if the certificate is for another key or is not signed by
     *     the CA
     */
    public static ClusterIdentity of(
            PrivateKey key, X509Certificate certificate, X509Certificate authority)
            throws GeneralSecurityException {
        certificate.verify(authority.getPublicKey());
        if (!Keys.arePair(key, certificate.getPublicKey())) {
            throw new CertificateException("the certificate is for another key");
        }
        return new ClusterIdentity(
                NodeSubject.of(certificate), key, certificate, authority, Set.of(authority));
    }

    /** Creates an identity whose certificate one of the trusted CAs has issued. */
    private static ClusterIdentity of(
            PrivateKey key, X509Certificate certificate, Set<X509Certificate> trusted)
            throws GeneralSecurityException {
        GeneralSecurityException failure = new CertificateException("no CA is trusted");
        for (X509Certificate authority : trusted) {
            try {
                NodeSubject subject = of(key, certificate, authority).subject();
                return new ClusterIdentity(subject, key, certificate, authority, trusted);
            } catch (GeneralSecurityException other) {
                failure = other;
            }
        }
        throw failure;
    }

    /** Creates an identity from a key and DER-encoded certificates. */
    public static ClusterIdentity of(PrivateKey key, byte[] certificate, byte[] authority)
            throws GeneralSecurityException {
        return of(key, Pem.certificate(certificate), Pem.certificate(authority));
    }

    /**
     * Loads the identity from a state directory, or returns empty if the node is not in a cluster.
     *
     * @throws IOException if a file is unreadable or damaged
     */
    public static Optional<ClusterIdentity> load(Path state) throws IOException {
        Path file = state.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String own = Files.readString(file, StandardCharsets.US_ASCII);
            String authority =
                    Files.readString(state.resolve(AUTHORITY_FILE), StandardCharsets.US_ASCII);
            Set<X509Certificate> trusted = new HashSet<>(Set.of(Pem.certificate(authority)));
            new AuthorityRotation(state)
                    .involved()
                    .forEach(each -> trusted.add(each.certificate()));
            return Optional.of(
                    of(Pem.privateKey(own, Keys.ALGORITHM), Pem.certificate(own), trusted));
        } catch (GeneralSecurityException damaged) {
            throw new IOException(file + ": " + damaged.getMessage(), damaged);
        }
    }

    /** Saves the identity in a state directory, readable only by its owner. */
    public void save(Path state) throws IOException {
        try {
            AtomicFile.writeSecret(
                    state.resolve(AUTHORITY_FILE),
                    Pem.of(authority).getBytes(StandardCharsets.US_ASCII));
            AtomicFile.writeSecret(
                    state.resolve(FILE),
                    (Pem.of(key) + Pem.of(certificate)).getBytes(StandardCharsets.US_ASCII));
        } catch (CertificateException unencodable) {
            throw new IOException(unencodable);
        }
    }

    /** Deletes the identity and the CA from a state directory. */
    public static void delete(Path state) throws IOException {
        AtomicFile.delete(state.resolve(FILE));
        AtomicFile.delete(state.resolve(AUTHORITY_FILE));
        AtomicFile.delete(state.resolve("pki/ca-key.pem"));
        new AuthorityRotation(state).delete();
    }

    /**
     * Returns whether half of the certificate's lifetime has passed, so that it should be renewed.
     */
    public boolean isRenewalDue(Instant now) {
        Duration rest = Duration.between(now, certificate.getNotAfter().toInstant());
        return rest.compareTo(ClusterAuthority.NODE_LIFE.dividedBy(2)) < 0;
    }

    /** Returns this identity with a newer certificate for the same key. */
    public ClusterIdentity renewed(X509Certificate newer) throws GeneralSecurityException {
        ClusterIdentity next = of(key, newer, trusted);
        if (!next.subject.equals(subject)) {
            throw new CertificateException(
                    "the certificate is for another subject: " + next.subject);
        }
        return next;
    }

    @Override
    public String toString() {
        return "ClusterIdentity[" + subject + "]";
    }
}
