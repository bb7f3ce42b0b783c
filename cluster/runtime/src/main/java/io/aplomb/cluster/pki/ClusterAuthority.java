package io.aplomb.cluster.pki;

import io.aplomb.base.Check;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.jspecify.annotations.Nullable;

/**
 * The private certificate authority of one cluster. Every node that may admit others has its key.
 * The holder of the key can make any machine a member, which root on any member can do anyway.
 * Immutable.
 *
 * @param certificate the self-signed certificate that all nodes trust
 * @param key the key that signs node certificates
 */
public record ClusterAuthority(X509Certificate certificate, PrivateKey key) {

    /**
     * Longer than the life of the machines, because the cluster stops working when its CA expires.
     */
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(40 * 365);

    /**
     * Lifetime of a node certificate, which is renewed after half of it ({@link
     * ClusterIdentity#isRenewalDue}).
     */
    static final Duration NODE_LIFE = Duration.ofDays(2 * 365);

    private static final String FILE = "pki/ca-key.pem";

    /** Each use of a secret reads the CA, and the test of its key takes milliseconds. */
    private static volatile @Nullable Tested lastRead;

    private record Tested(String text, ClusterAuthority authority) {}

    /** Creates the CA of a new cluster. */
    public static ClusterAuthority create(String cluster, Instant now) throws CertificateException {
        Check.argument(NodeSubject.isName(cluster), "invalid cluster name: " + cluster);
        KeyPair pair = Keys.generate();
        var name =
                new X500NameBuilder()
                        .addRDN(BCStyle.O, cluster)
                        .addRDN(BCStyle.CN, "Aplomb cluster authority")
                        .build();
        return new ClusterAuthority(
                new CertificateTemplate(name, pair.getPublic(), now.plus(AUTHORITY_LIFE))
                        .authority(pair.getPrivate()),
                pair.getPrivate());
    }

    /**
     * Issues a node certificate.
     *
     * @param key the node's public key, whose possession it has proved ({@link CertificateRequest})
     * @param addresses IP addresses to add as alternative names; may be empty, because nodes are
     *     recognized by their identity
     */
    public X509Certificate issue(
            NodeSubject node, PublicKey key, List<InetAddress> addresses, Instant now)
            throws CertificateException {
        return new CertificateTemplate(node.distinguishedName(), key, now.plus(NODE_LIFE))
                .node(this, node, addresses);
    }

    /** Returns the serial number of the certificate, in hexadecimal. */
    String id() {
        return certificate.getSerialNumber().toString(16);
    }

    /** Returns the time that was passed to {@link #create}, in whole seconds. */
    Instant created() {
        return certificate.getNotAfter().toInstant().minus(AUTHORITY_LIFE);
    }

    /** Generates a key and a certificate for a node locally. */
    public ClusterIdentity identity(NodeSubject node, List<InetAddress> addresses, Instant now)
            throws CertificateException {
        KeyPair pair = Keys.generate();
        return new ClusterIdentity(
                node,
                pair.getPrivate(),
                issue(node, pair.getPublic(), addresses, now),
                certificate,
                Set.of(certificate));
    }

    /**
     * Loads the CA from a state directory, or returns empty if there is none.
     *
     * @throws IOException if the file is unreadable or damaged
     */
    public static Optional<ClusterAuthority> load(Path state) throws IOException {
        return read(state.resolve(FILE));
    }

    static Optional<ClusterAuthority> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String text = Files.readString(file, StandardCharsets.US_ASCII);
            Tested known = lastRead;
            if (known != null && known.text().equals(text)) {
                return Optional.of(known.authority());
            }
            ClusterAuthority found =
                    new ClusterAuthority(
                            Pem.certificate(text), Pem.privateKey(text, Keys.ALGORITHM));
            if (!Keys.arePair(found.key, found.certificate.getPublicKey())) {
                throw new IOException(file + ": the key does not match the certificate");
            }
            lastRead = new Tested(text, found);
            return Optional.of(found);
        } catch (GeneralSecurityException damaged) {
            throw new IOException(file + ": " + damaged.getMessage(), damaged);
        }
    }

    /** Saves the CA in a state directory, readable only by its owner. */
    public void save(Path state) throws IOException {
        try {
            AtomicFile.writeSecret(
                    state.resolve(FILE),
                    (Pem.of(key) + Pem.of(certificate)).getBytes(StandardCharsets.US_ASCII));
        } catch (CertificateException unencodable) {
            throw new IOException(unencodable);
        }
    }

    /** Returns the key and the certificate in PEM format, for transfer to another member. */
    public byte[] encoded() throws CertificateException {
        return (Pem.of(key) + Pem.of(certificate)).getBytes(StandardCharsets.US_ASCII);
    }

    /** Decodes the result of {@link #encoded}. */
    public static ClusterAuthority decoded(byte[] bytes) throws GeneralSecurityException {
        String text = new String(bytes, StandardCharsets.US_ASCII);
        return new ClusterAuthority(Pem.certificate(text), Pem.privateKey(text, Keys.ALGORITHM));
    }

    @Override
    public String toString() {
        return "ClusterAuthority[" + certificate.getSubjectX500Principal() + "]";
    }
}
