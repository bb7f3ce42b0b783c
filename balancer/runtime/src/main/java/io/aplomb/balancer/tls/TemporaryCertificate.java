package io.aplomb.balancer.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Placeholder certificate that a listener presents until ACME has issued the first real one. */
final class TemporaryCertificate {

    private static final int DAYS = 30;

    private TemporaryCertificate() {}

    /** Creates a self-signed certificate, which no client trusts. It is never written to disk. */
    static PemBundle of(List<String> domains) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair keys = generator.generateKeyPair();
        X500Name name = new X500Name("CN=" + domains.getFirst());
        Instant now = Instant.now();
        GeneralName[] names =
                domains.stream()
                        .map(domain -> new GeneralName(GeneralName.dNSName, domain))
                        .toArray(GeneralName[]::new);
        try {
            JcaX509v3CertificateBuilder certificate =
                    new JcaX509v3CertificateBuilder(
                            name,
                            BigInteger.valueOf(now.toEpochMilli()),
                            Date.from(now.minus(1, ChronoUnit.DAYS)),
                            Date.from(now.plus(DAYS, ChronoUnit.DAYS)),
                            name,
                            keys.getPublic());
            certificate.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names));
            return new PemBundle(
                    List.of(
                            new JcaX509CertificateConverter()
                                    .getCertificate(
                                            certificate.build(
                                                    new JcaContentSignerBuilder("SHA256withECDSA")
                                                            .build(keys.getPrivate())))),
                    keys.getPrivate(),
                    List.of());
        } catch (IOException | OperatorCreationException failed) {
            throw new GeneralSecurityException("cannot create a temporary certificate", failed);
        }
    }
}
