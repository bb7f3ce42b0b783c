package io.aplomb.balancer.tls;

import io.aplomb.host.security.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;

/**
 * Contents of a PEM file (RFC 7468), in any order: certificates, one private key (PKCS#8, or the
 * older PKCS#1 and SEC 1 formats) and revocation lists. Other blocks, such as DH parameters, are
 * ignored.
 *
 * @param stapling the OCSP data from the auxiliary files
 */
record PemBundle(
        List<X509Certificate> certificates,
        @Nullable PrivateKey key,
        List<X509CRL> revocations,
        Stapling stapling) {

    static final PemBundle EMPTY = new PemBundle(List.of(), null, List.of());

    PemBundle {
        certificates = List.copyOf(certificates);
        revocations = List.copyOf(revocations);
    }

    PemBundle(
            List<X509Certificate> certificates,
            @Nullable PrivateKey key,
            List<X509CRL> revocations) {
        this(certificates, key, revocations, Stapling.NONE);
    }

    /**
     * Parses PEM text.
     *
     * @throws GeneralSecurityException if a block is malformed or uses an unknown algorithm
     */
    static PemBundle parse(String text) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<X509CRL> revocations = new ArrayList<>();
        PrivateKey key = null;
        for (PemObject block : Pem.blocks(text)) {
            byte[] der = block.getContent();
            switch (block.getType()) {
                case "CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE" ->
                        certificates.add(Pem.certificate(der));
                case "X509 CRL" -> revocations.add(revocation(der));
                case "PRIVATE KEY" -> key = privateKey(der);
                case "RSA PRIVATE KEY" -> key = privateKey(fromPkcs1(der));
                case "EC PRIVATE KEY" -> key = privateKey(fromSec1(der));
                case "ENCRYPTED PRIVATE KEY" ->
                        throw new GeneralSecurityException(
                                "the private key is protected by a passphrase; remove it with"
                                        + " openssl pkey");
                default -> {
                    // Ignore parameters and other unused blocks.
                }
            }
        }
        return new PemBundle(certificates, key, revocations);
    }

    /**
     * Returns a copy with the key from another file, such as {@code site.crt.key} for {@code
     * site.crt}.
     */
    PemBundle withKeyOf(PemBundle other) {
        return new PemBundle(certificates, other.key, revocations, stapling);
    }

    PemBundle with(Stapling other) {
        return new PemBundle(certificates, key, revocations, other);
    }

    PemBundle withChain(List<X509Certificate> chain) {
        return new PemBundle(chain, key, revocations, stapling);
    }

    /**
     * Verifies that the key matches the certificate and returns this bundle.
     *
     * @param file the file name for the error message
     * @throws GeneralSecurityException if the key is missing or does not match
     */
    PemBundle checked(String file) throws GeneralSecurityException {
        if (key == null || !KeyMatch.matches(key, certificates.getFirst())) {
            boolean misplaced = false;
            for (X509Certificate each : certificates) {
                misplaced |= key != null && KeyMatch.matches(key, each);
            }
            throw new GeneralSecurityException(
                    "inconsistencies between private key and certificate loaded '"
                            + file
                            + "'."
                            + (misplaced
                                    ? " The certificate of this key must come before its chain."
                                    : ""));
        }
        return this;
    }

    /**
     * Converts an RSA key (RFC 8017, appendix A.1.2) to PKCS #8, the only format that the JDK
     * reads.
     */
    private static byte[] fromPkcs1(byte[] der) throws GeneralSecurityException {
        return pkcs8(
                der,
                _ ->
                        new AlgorithmIdentifier(
                                PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE));
    }

    /** Converts an EC key (RFC 5915) to PKCS #8. */
    private static byte[] fromSec1(byte[] der) throws GeneralSecurityException {
        return pkcs8(
                der,
                key -> {
                    ASN1Object curve = ECPrivateKey.getInstance(key).getParametersObject();
                    if (curve == null) {
                        throw new IllegalArgumentException(
                                "the EC private key does not name its curve");
                    }
                    return new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve);
                });
    }

    private static byte[] pkcs8(byte[] der, Function<ASN1Sequence, AlgorithmIdentifier> algorithm)
            throws GeneralSecurityException {
        try {
            if (!(ASN1Primitive.fromByteArray(der) instanceof ASN1Sequence key)) {
                throw new IOException("not an ASN.1 sequence");
            }
            return new PrivateKeyInfo(algorithm.apply(key), key).getEncoded();
        } catch (IOException | IllegalArgumentException | IllegalStateException malformed) {
            throw new GeneralSecurityException(
                    "the private key is truncated or malformed: " + malformed.getMessage(),
                    malformed);
        }
    }

    private static X509CRL revocation(byte[] der) throws CertificateException, CRLException {
        return (X509CRL)
                CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
    }

    private static PrivateKey privateKey(byte[] pkcs8) throws GeneralSecurityException {
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(pkcs8);
        GeneralSecurityException last = null;
        for (String algorithm : List.of("RSA", "EC", "Ed25519", "DSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (GeneralSecurityException e) {
                last = e;
            }
        }
        throw new GeneralSecurityException("the private key is of no known algorithm", last);
    }
}
