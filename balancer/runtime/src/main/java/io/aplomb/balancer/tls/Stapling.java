package io.aplomb.balancer.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaDigestCalculatorProviderBuilder;
import org.jspecify.annotations.Nullable;

/**
 * OCSP stapling data of a certificate (RFC 6066 section 8).
 *
 * @param wanted whether {@code FILE.ocsp} exists; an empty file is filled by {@code set ssl
 *     ocsp-response}
 * @param issuer the certificate from {@code FILE.issuer}, used if the chain lacks the issuer
 */
record Stapling(boolean wanted, @Nullable X509Certificate issuer, @Nullable OcspResponse response) {

    static final Stapling NONE = new Stapling(false, null, null);

    Stapling withResponse(@Nullable OcspResponse other) {
        return new Stapling(true, issuer, other);
    }

    Stapling withIssuer(X509Certificate other) {
        return new Stapling(wanted, other, response);
    }

    /**
     * Returns the OCSP id of the chain's leaf, or null if stapling is off or the issuer is unknown.
     */
    @Nullable CertificateID id(List<X509Certificate> chain) {
        if (!wanted || chain.isEmpty()) {
            return null;
        }
        X509Certificate leaf = chain.getFirst();
        X509Certificate issuerCertificate =
                Stream.concat(chain.stream(), Stream.ofNullable(issuer))
                        .filter(each -> ChainVerifier.isNamedBy(each, leaf))
                        .findFirst()
                        .orElse(null);
        try {
            return issuerCertificate == null
                    ? null
                    : new CertificateID(
                            new JcaDigestCalculatorProviderBuilder()
                                    .build()
                                    .get(CertificateID.HASH_SHA1),
                            new JcaX509CertificateHolder(issuerCertificate),
                            leaf.getSerialNumber());
        } catch (OCSPException
                | OperatorCreationException
                | CertificateEncodingException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }

    /** Returns the id in the hexadecimal form that commands use, or an empty string. */
    String key(List<X509Certificate> chain) {
        CertificateID id = id(chain);
        try {
            return id == null ? "" : HexFormat.of().formatHex(id.toASN1Primitive().getEncoded());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * Verifies that the response belongs to the chain.
     *
     * @throws GeneralSecurityException if it does not, or the issuer is unknown
     */
    void check(List<X509Certificate> chain) throws GeneralSecurityException {
        if (!wanted) {
            return;
        }
        CertificateID id = id(chain);
        if (id == null) {
            throw new GeneralSecurityException(
                    "OCSP needs the issuer's certificate, in the chain or in FILE.issuer");
        }
        if (response != null && !response.id().equals(id)) {
            throw new GeneralSecurityException(
                    "OCSP single response: Certificate ID does not match certificate and issuer");
        }
    }
}
