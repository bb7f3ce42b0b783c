package io.aplomb.balancer.tls;

import io.aplomb.base.Check;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implementation of {@code generate-certificates} (manual 5.1), which issues a certificate for any
 * name using the default certificate's key. Each costs one signature, about as much as a handshake.
 * Thread-safe.
 */
final class GeneratedCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(GeneratedCertificates.class);
    private static final Pattern HOST = Pattern.compile("[a-z0-9_.-]{1,253}");
    private static final Duration VALIDITY = Duration.ofDays(365);

    /** Tolerance for clients with an inaccurate clock. */
    private static final Duration MARGIN = Duration.ofDays(1);

    /** Limit from RFC 5280 appendix A.1; a longer name appears only as an alternative name. */
    private static final int MAX_COMMON_NAME_CHARS = 64;

    private static final int SERIAL_BITS = 127;

    private final SecureRandom random = new SecureRandom();
    private final PemBundle signer;
    private final Site template;
    private final int capacity;

    /** In least-recently-used order. */
    private final SequencedMap<String, Site> cache = new LinkedHashMap<>();

    GeneratedCertificates(PemBundle signer, Site template, int capacity) {
        this.signer = signer;
        this.template = template;
        this.capacity = capacity;
    }

    PemBundle signer() {
        return signer;
    }

    /** Returns the site for a host, or null if the name is invalid or generation fails. */
    @Nullable Site siteFor(String host) {
        if (!HOST.matcher(host).matches()) {
            return null;
        }
        Instant now = Instant.now();
        Site site = cached(host);
        try {
            if (site == null
                    || site.certificate().getNotAfter().toInstant().isBefore(now.plus(MARGIN))) {
                List<X509Certificate> chain = new ArrayList<>(signer.certificates());
                chain.addFirst(sign(host, now));
                site =
                        template.withIdentity(
                                new PemBundle(chain, template.plan().identity().key(), List.of()));
            }
        } catch (IOException | GeneralSecurityException | OperatorCreationException failed) {
            LOG.warn("no certificate could be generated for {}: {}", host, failed.getMessage());
            return null;
        }
        putCached(host, site);
        return site;
    }

    private synchronized @Nullable Site cached(String host) {
        return cache.get(host);
    }

    private synchronized void putCached(String host, Site site) {
        cache.putLast(host, site);
        if (cache.size() > capacity) {
            cache.pollFirstEntry();
        }
    }

    private X509Certificate sign(String host, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        X500Name issuer =
                X500Name.getInstance(
                        signer.certificates().getFirst().getSubjectX500Principal().getEncoded());
        X500NameBuilder subject = new X500NameBuilder();
        for (RDN part : issuer.getRDNs()) {
            subject.addMultiValuedRDN(part.getTypesAndValues());
        }
        subject.addRDN(BCStyle.CN, host.length() <= MAX_COMMON_NAME_CHARS ? host : "generated");
        X509v3CertificateBuilder certificate =
                new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, random),
                        Date.from(now.minus(MARGIN)),
                        Date.from(now.plus(VALIDITY)),
                        subject.build(),
                        template.certificate().getPublicKey());
        certificate.addExtension(Extension.basicConstraints, false, new BasicConstraints(false));
        certificate.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        certificate.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
        PrivateKey key = Check.present(signer.key(), "key of the authority");
        String algorithm =
                switch (key) {
                    case RSAKey _ -> "SHA256withRSA";
                    case ECKey _ -> "SHA256withECDSA";
                    default -> "Ed25519";
                };
        return new JcaX509CertificateConverter()
                .getCertificate(
                        certificate.build(new JcaContentSignerBuilder(algorithm).build(key)));
    }
}
