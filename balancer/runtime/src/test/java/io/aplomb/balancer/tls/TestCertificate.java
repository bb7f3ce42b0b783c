package io.aplomb.balancer.tls;

import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cert.ocsp.BasicOCSPResp;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPResp;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate generated for a test, with its key. */
record TestCertificate(X509Certificate certificate, PrivateKey key) {

    static final Instant NOW = Instant.now();

    private static final AtomicLong SERIALS = new AtomicLong();

    static TestCertificate root(String name, Extension... more) throws Exception {
        return make(
                name, null, 9, Stream.concat(Stream.of(authority(5)), Stream.of(more)).toList());
    }

    static Extension authority(int allowedBelow) throws IOException {
        return Extension.create(
                Extension.basicConstraints, true, new BasicConstraints(allowedBelow));
    }

    /**
     * Issues a certificate signed by this one.
     *
     * @param days days until it expires; negative for an expired one
     */
    TestCertificate issue(String name, int days, Extension... extensions) throws Exception {
        return make(name, this, days, List.of(extensions));
    }

    X509CRL revoke(TestCertificate other, int days) throws Exception {
        return new JcaX509CRLConverter()
                .getCRL(
                        new JcaX509v2CRLBuilder(certificate, day(-5))
                                .setNextUpdate(day(days))
                                .addCRLEntry(other.certificate.getSerialNumber(), day(-5), 0)
                                .build(signer(key)));
    }

    /** Returns an OCSP response with status "good" for the other certificate. */
    byte[] ocspResponseFor(TestCertificate other, int days) throws Exception {
        CertificateID id = new Stapling(true, certificate, null).id(List.of(other.certificate));
        BasicOCSPResp basic =
                new BasicOCSPRespBuilder(new RespID(new X500Name("CN=responder")))
                        .addResponse(id, CertificateStatus.GOOD, day(-5), day(days))
                        .build(signer(key), null, day(-5));
        return new OCSPRespBuilder().build(OCSPResp.SUCCESSFUL, basic).getEncoded();
    }

    String pem() throws Exception {
        return Pem.of(List.of(certificate), key);
    }

    private static TestCertificate make(
            String name, @Nullable TestCertificate issuer, int days, List<Extension> extensions)
            throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        X500Principal subject = new X500Principal("CN=" + name);
        X509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                        issuer == null ? subject : issuer.certificate.getSubjectX500Principal(),
                        BigInteger.valueOf(SERIALS.incrementAndGet()),
                        day(-9),
                        day(days),
                        subject,
                        keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        return new TestCertificate(
                new JcaX509CertificateConverter()
                        .getCertificate(
                                builder.build(
                                        signer(issuer == null ? keys.getPrivate() : issuer.key))),
                keys.getPrivate());
    }

    private static ContentSigner signer(PrivateKey key) throws Exception {
        return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
    }

    private static Date day(int fromNow) {
        return Date.from(NOW.plus(Duration.ofDays(fromNow)));
    }
}
