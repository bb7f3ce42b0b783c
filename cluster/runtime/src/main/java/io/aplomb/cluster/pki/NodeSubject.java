package io.aplomb.cluster.pki;

import io.aplomb.base.Check;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.UUID;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;

/**
 * The subject of a node certificate. A node that is removed and added again gets a new ID under the
 * same name, which invalidates its old certificate.
 *
 * @param cluster the cluster name
 * @param node the node name, unique among the current members
 * @param id a random ID assigned when the node joined and never reused
 */
public record NodeSubject(String cluster, String node, UUID id) {

    /** Maximum length of a cluster or node name, equal to that of a host name (RFC 1035, 2.3.4). */
    public static final int NAME_CHARS = 255;

    private static final String ID_PREFIX = "urn:uuid:";
    private static final int URI = 6;

    public NodeSubject {
        Check.argument(isName(cluster), "invalid cluster name: " + cluster);
        Check.argument(isName(node), "invalid node name: " + node);
    }

    /**
     * Returns whether a string is a valid cluster or node name: 1 to 255 printable ASCII characters
     * without spaces.
     */
    public static boolean isName(String name) {
        return !name.isEmpty()
                && name.length() <= NAME_CHARS
                && name.chars().allMatch(c -> c > ' ' && c < 0x7f);
    }

    /**
     * Extracts the subject from a certificate without verifying it.
     *
     * @throws CertificateException if it is not a node certificate
     */
    public static NodeSubject of(X509Certificate certificate) throws CertificateException {
        try {
            X500Name name = new JcaX509CertificateHolder(certificate).getSubject();
            return new NodeSubject(only(name, BCStyle.O), only(name, BCStyle.CN), id(certificate));
        } catch (CertificateEncodingException | IllegalArgumentException malformed) {
            throw new CertificateException(
                    "not a node certificate: " + malformed.getMessage(), malformed);
        }
    }

    /** Returns the name {@code O=cluster,CN=node}. */
    X500Name distinguishedName() {
        return new X500NameBuilder().addRDN(BCStyle.O, cluster).addRDN(BCStyle.CN, node).build();
    }

    /** Returns the ID as the URN used in the certificate's alternative names (RFC 9562, 4). */
    String idUri() {
        return ID_PREFIX + id;
    }

    private static UUID id(X509Certificate certificate) throws CertificateException {
        var names = certificate.getSubjectAlternativeNames();
        if (names != null) {
            for (List<?> entry : names) {
                if (Integer.valueOf(URI).equals(entry.get(0))
                        && entry.get(1) instanceof String uri
                        && uri.startsWith(ID_PREFIX)) {
                    return UUID.fromString(uri.substring(ID_PREFIX.length()));
                }
            }
        }
        throw new CertificateException("not a node certificate: no node ID");
    }

    private static String only(X500Name name, ASN1ObjectIdentifier attribute) {
        RDN[] found = name.getRDNs(attribute);
        Check.argument(
                found.length == 1,
                "expected exactly one " + BCStyle.INSTANCE.oidToDisplayName(attribute));
        return IETFUtils.valueToString(found[0].getFirst().getValue());
    }
}
