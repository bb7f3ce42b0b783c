package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.base.Bytes;
import io.aplomb.host.security.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.operator.OutputEncryptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the auxiliary files of certificates. */
class CompanionFilesTest {

    @TempDir private Path directory;

    @Test
    void ocspFile_isReloaded_unlessItIsUnusable() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        TestCertificate site = root.issue("site", 1);
        Path file = Files.writeString(directory.resolve("site.pem"), site.pem());
        Files.writeString(directory.resolve("site.pem.issuer"), root.pem());
        LoadedTlsContexts contexts = LoadedTlsContextsTest.contexts(file);
        byte[] good = root.ocspResponseFor(site, 1);
        try (FileWatch watch = new FileWatch(contexts)) {
            for (byte[] next :
                    List.of(
                            good,
                            root.ocspResponseFor(site, -1),
                            root.ocspResponseFor(root, 1),
                            new byte[] {48, 0})) {
                Files.move(
                        Files.write(directory.resolve("next"), next),
                        directory.resolve("site.pem.ocsp"),
                        StandardCopyOption.ATOMIC_MOVE);
                watch.poll();
                watch.poll();
                assertThat(contexts.files().presented(file.toString()).stapling().response())
                        .extracting(OcspResponse::der)
                        .isEqualTo(Bytes.of(good));
            }
        }
    }

    @Test
    void keyFile_thatIsNotAmongTheExtras_isNotRead() throws Exception {
        TestCertificate site = TestCertificate.root("site");
        String file =
                Files.writeString(
                                directory.resolve("site.pem"),
                                Pem.block("CERTIFICATE", site.certificate().getEncoded()))
                        .toString();
        Files.writeString(Path.of(file + ".key"), Pem.of(site.key()));
        CertificateSearch none =
                new CertificateSearch(
                        null, null, List.of(), false, List.of(), false, Map.of(), Map.of());
        assertThatThrownBy(() -> new CertificateLoader(none).load(file, PemBundle.EMPTY))
                .hasMessageContaining("ssl-load-extra-files");
    }

    @Test
    void signerKey_opensWithItsPassphraseOnly() throws Exception {
        TestCertificate root = TestCertificate.root("root");
        OutputEncryptor cipher =
                new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_128_CBC)
                        .setProvider(new BouncyCastleProvider())
                        .setPassword("sesame".toCharArray())
                        .build();
        String text =
                Pem.block(
                                "ENCRYPTED PRIVATE KEY",
                                new JcaPKCS8Generator(root.key(), cipher).generate().getContent())
                        + Pem.block("CERTIFICATE", root.certificate().getEncoded());
        String file = Files.writeString(directory.resolve("signer.pem"), text).toString();
        assertThat(SignerFile.read(new TlsServer.Signer(file, "sesame")).key())
                .isEqualTo(root.key());
        assertThatThrownBy(() -> SignerFile.read(new TlsServer.Signer(file, "barley")))
                .hasMessageContaining("ca-sign-pass");
    }

    @Test
    void list_withAMisspeltOption_isRefusedWithItsLine() throws Exception {
        Path list =
                Files.writeString(
                        directory.resolve("list"), "# sites\nsite.pem [verfy required]\n");
        assertThatThrownBy(() -> CertificateFiles.list(list.toString(), CertificateSearch.DEFAULT))
                .hasMessageStartingWith("line 2: unknown ssl keyword verfy");
    }
}
