package io.aplomb.balancer.tls;

import java.io.ByteArrayInputStream;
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
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Contents of a PEM file (RFC 7468), in any order: certificates, one private key (PKCS#8, or the
 * older PKCS#1 and SEC 1 formats) and revocation lists. Other blocks, such as DH parameters, are
 * ignored. @param stapling the OCSP data from the auxiliary files
 */
record PemBundle(
        List<X509Certificate> certificates,
        @Nullable PrivateKey key,
        List<X509CRL> revocations,
        Stapling stapling) {

    private static final Pattern BLOCK =
            Pattern.compile(
                    "-----BEGIN ([A-Z0-9 ]+)-----\\s*([A-Za-z0-9+/=\\s]*?)-----END \\1-----");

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
     * Parses PEM text. @throws GeneralSecurityException if a block is malformed or uses an unknown
     * algorithm
     */
    static PemBundle parse(String text) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<X509CRL> revocations = new ArrayList<>();
        PrivateKey key = null;
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            byte[] der = decode(blocks.group(2));
            switch (blocks.group(1)) {
                case "CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE" ->
                        certificates.add(certificate(der));
                case "X509 CRL" -> revocations.add(revocation(der));
                case "PRIVATE KEY" -> key = privateKey(der);
                case "RSA PRIVATE KEY" -> key = privateKey(LegacyKeys.fromPkcs1(der));
                case "EC PRIVATE KEY" -> key = privateKey(LegacyKeys.fromSec1(der));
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
     * Verifies that the key matches the certificate and returns this bundle. @param file the file
     * name for the error message @throws GeneralSecurityException if the key is missing or does not
     * match
     */
    PemBundle checked(String file) throws GeneralSecurityException {
        if (key == null || !KeyMatch.matches(key, certificates.getFirst())) {
            throw new GeneralSecurityException(
                    "inconsistencies between private key and certificate loaded '" + file + "'.");
        }
        return this;
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("damaged base64: " + e.getMessage(), e);
        }
    }

    static X509Certificate certificate(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der));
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
