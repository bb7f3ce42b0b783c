package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.TlsServer;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;

/** Tests chains that must fail verification. Errors are written as code@depth. */
class ChainVerifierTest {

    @Test
    void chain_inAnyOrderWithUnrelatedCertificates_isValid() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate middle = root.issue("middle", 1, TestCertificate.authority(0));
        assertThat(
                        violations(
                                root,
                                middle.issue("leaf", 1),
                                TestCertificate.root("middle"),
                                root,
                                middle))
                .isEmpty();
    }

    @Test
    void verifyDepth_countsIntermediatesOnly() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate upper = root.issue("upper", 1, TestCertificate.authority(1));
        TestCertificate lower = upper.issue("lower", 1, TestCertificate.authority(0));
        PeerTrust trust =
                PeerTrust.forClients(
                        new Trust(
                                List.of(root.certificate(), upper.certificate()),
                                List.of(),
                                List.of(),
                                false),
                        new TlsServer.ClientVerification(
                                TlsServer.Verify.REQUIRED,
                                null,
                                null,
                                null,
                                false,
                                List.of(),
                                List.of(),
                                1),
                        List.of());
        assertThat(trust.verifyClient(List.of(upper.issue("leaf", 1).certificate())).violations())
                .isEmpty();
        assertThat(
                        trust.verifyClient(
                                        List.of(
                                                lower.issue("leaf", 1).certificate(),
                                                lower.certificate()))
                                .violations())
                .containsExactly(new Verification.Violation(VerifyError.CERT_CHAIN_TOO_LONG, 2));
    }

    @Test
    void certificateWithTheRootsName_isNotTheRoot() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate impostor = TestCertificate.root("root");
        assertThat(violations(root, impostor.issue("leaf", 1), impostor)).containsExactly("7@0");
        assertThat(violations(root, impostor)).containsExactly("18@0");
    }

    @Test
    void issuer_withoutCaRights_isAnError() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate leaf = root.issue("leaf", 1);
        assertThat(violations(root, leaf.issue("forged", 1), leaf)).containsExactly("79@1");
        TestCertificate last = root.issue("last", 1, TestCertificate.authority(0));
        TestCertificate beyond = last.issue("beyond", 1, TestCertificate.authority(0));
        assertThat(violations(root, beyond.issue("leaf", 1), beyond, last)).contains("25@2");
    }

    @Test
    void trustedIntermediate_withoutItsRoot_isNotEnough() throws Exception {
        TestCertificate middle =
                TestCertificate.root("root").issue("middle", 1, TestCertificate.authority(0));
        assertThat(violations(middle, middle.issue("leaf", 1))).containsExactly("2@1");
    }

    @Test
    void serverCertificate_isInvalidForAClient() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        Extension usage =
                Extension.create(
                        Extension.extendedKeyUsage,
                        false,
                        new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        assertThat(violations(root, root.issue("leaf", 1, usage))).containsExactly("26@0");
    }

    @Test
    void expiry_hidesNoNameConstraint() throws Exception {
        GeneralSubtree[] ours = {
            new GeneralSubtree(new GeneralName(GeneralName.dNSName, "ours.test"))
        };
        TestCertificate root =
                TestCertificate.root(
                        "root",
                        Extension.create(
                                Extension.nameConstraints, true, new NameConstraints(ours, null)));
        assertThat(violations(root, root.issue("a.ours.test", 1))).isEmpty();
        assertThat(violations(root, root.issue("a.theirs.test", -1)))
                .containsExactly("10@0", "47@0");
    }

    @Test
    void revocationList_mustBeGenuineAndCurrent() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate leaf = root.issue("leaf", 1);
        TestCertificate other = root.issue("other", 1);
        assertThat(violations(root, List.of(root.revoke(other, 1)), leaf)).isEmpty();
        assertThat(violations(root, List.of(root.revoke(leaf, 1)), leaf)).containsExactly("23@0");
        assertThat(violations(root, List.of(root.revoke(other, -1)), leaf)).startsWith("12@0");
        assertThat(violations(root, List.of(TestCertificate.root("root").revoke(other, 1)), leaf))
                .startsWith("8@0");
    }

    @Test
    void commonName_besideDnsNames_countsOnlyAsInHaproxy() throws Exception {
        Extension names =
                Extension.create(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, "other.test")));
        X509Certificate certificate = TestCertificate.root("site.test", names).certificate();
        assertThat(CertificateNames.covers(certificate, "other.test")).isTrue();
        assertThat(CertificateNames.covers(certificate, "site.test")).isFalse();
        assertThat(CertificateNames.coversWithCommonName(certificate, "site.test")).isTrue();
    }

    @Test
    void wildcard_coversOneLabel() throws Exception {
        X509Certificate wild = TestCertificate.root("*.site.test").certificate();
        assertThat(
                        Stream.of(
                                        "A.site.test",
                                        "site.test",
                                        ".site.test",
                                        "a.b.site.test",
                                        "a.site.test.evil")
                                .filter(name -> CertificateNames.covers(wild, name)))
                .containsExactly("A.site.test");
    }

    private static List<String> violations(TestCertificate trusted, TestCertificate... sent) {
        return violations(trusted, List.of(), sent);
    }

    private static List<String> violations(
            TestCertificate trusted, List<X509CRL> lists, TestCertificate... sent) {
        Trust trust = new Trust(List.of(trusted.certificate()), List.of(), lists, !lists.isEmpty());
        return ChainVerifier.verify(
                        Stream.of(sent).map(TestCertificate::certificate).toList(),
                        trust,
                        ChainVerifier.Purpose.CLIENT,
                        TestCertificate.NOW)
                .violations()
                .stream()
                .map(fault -> fault.code() + "@" + fault.depth())
                .toList();
    }
}
