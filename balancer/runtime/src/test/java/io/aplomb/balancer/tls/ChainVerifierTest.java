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
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;

/** Tests chains that must fail verification. Errors are written as code@depth. */
class ChainVerifierTest {

    @Test
    void chain_inAnyOrderWithStrangers_isGood() throws Exception {
        Issued root = Issued.root("root");
        Issued middle = root.issue("middle", 1, Issued.authority(0));
        assertThat(faults(root, middle.issue("leaf", 1), Issued.root("middle"), root, middle))
                .isEmpty();
    }

    @Test
    void verifyDepth_countsIntermediatesOnly() throws Exception {
        Issued root = Issued.root("root");
        Issued upper = root.issue("upper", 1, Issued.authority(1));
        Issued lower = upper.issue("lower", 1, Issued.authority(0));
        PeerTrust trust =
                PeerTrust.inClients(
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
        assertThat(trust.ofClient(List.of(upper.issue("leaf", 1).certificate())).faults())
                .isEmpty();
        assertThat(
                        trust.ofClient(
                                        List.of(
                                                lower.issue("leaf", 1).certificate(),
                                                lower.certificate()))
                                .faults())
                .containsExactly(new Verification.Fault(VerifyError.CERT_CHAIN_TOO_LONG, 2));
    }

    @Test
    void namesakeOfTheRoot_isNotTheRoot() throws Exception {
        Issued root = Issued.root("root");
        Issued namesake = Issued.root("root");
        assertThat(faults(root, namesake.issue("leaf", 1), namesake)).containsExactly("7@0");
        assertThat(faults(root, namesake)).containsExactly("18@0");
    }

    @Test
    void issuer_thatMayNotIssue_isAFault() throws Exception {
        Issued root = Issued.root("root");
        Issued leaf = root.issue("leaf", 1);
        assertThat(faults(root, leaf.issue("forged", 1), leaf)).containsExactly("79@1");
        Issued last = root.issue("last", 1, Issued.authority(0));
        Issued beyond = last.issue("beyond", 1, Issued.authority(0));
        assertThat(faults(root, beyond.issue("leaf", 1), beyond, last)).contains("25@2");
    }

    @Test
    void trustedIntermediate_withoutItsRoot_isNotEnough() throws Exception {
        Issued middle = Issued.root("root").issue("middle", 1, Issued.authority(0));
        assertThat(faults(middle, middle.issue("leaf", 1))).containsExactly("2@1");
    }

    @Test
    void certificateOfAServer_isNoneOfAClient() throws Exception {
        Issued root = Issued.root("root");
        Extension usage =
                Extension.create(
                        Extension.extendedKeyUsage,
                        false,
                        new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        assertThat(faults(root, root.issue("leaf", 1, usage))).containsExactly("26@0");
    }

    @Test
    void expiry_hidesNoNameConstraint() throws Exception {
        GeneralSubtree[] ours = {
            new GeneralSubtree(new GeneralName(GeneralName.dNSName, "ours.test"))
        };
        Issued root =
                Issued.root(
                        "root",
                        Extension.create(
                                Extension.nameConstraints, true, new NameConstraints(ours, null)));
        assertThat(faults(root, root.issue("a.ours.test", 1))).isEmpty();
        assertThat(faults(root, root.issue("a.theirs.test", -1))).containsExactly("10@0", "47@0");
    }

    @Test
    void revocationList_mustBeGenuineAndCurrent() throws Exception {
        Issued root = Issued.root("root");
        Issued leaf = root.issue("leaf", 1);
        Issued other = root.issue("other", 1);
        assertThat(faults(root, List.of(root.revoke(other, 1)), leaf)).isEmpty();
        assertThat(faults(root, List.of(root.revoke(leaf, 1)), leaf)).containsExactly("23@0");
        assertThat(faults(root, List.of(root.revoke(other, -1)), leaf)).startsWith("12@0");
        assertThat(faults(root, List.of(Issued.root("root").revoke(other, 1)), leaf))
                .startsWith("8@0");
    }

    @Test
    void wildcard_coversOneLabel() throws Exception {
        X509Certificate wild = Issued.root("*.site.test").certificate();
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

    private static List<String> faults(Issued trusted, Issued... sent) {
        return faults(trusted, List.of(), sent);
    }

    private static List<String> faults(Issued trusted, List<X509CRL> lists, Issued... sent) {
        Trust trust = new Trust(List.of(trusted.certificate()), List.of(), lists, !lists.isEmpty());
        return ChainVerifier.verify(
                        Stream.of(sent).map(Issued::certificate).toList(),
                        trust,
                        ChainVerifier.Purpose.CLIENT,
                        Issued.NOW)
                .faults()
                .stream()
                .map(fault -> fault.code() + "@" + fault.depth())
                .toList();
    }
}
