package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ProxyStatus.CertificateOrder;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.release.SourceTree;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the certificate and the IPv6 address of an entry are applied. */
class EntryTest {
    private static final String KEY = "PRIVATE KEY-----\nMIIE\n" + "confidential".repeat(4);
    private static final String PEM = "CERTIFICATE-----\n" + KEY;

    @TempDir private Path directory;

    private static String file(String keys) {
        return FakePlatform.FILE.replace("2.100}", "2.100, " + keys + "}");
    }

    @Test
    void localCertificate_isCopied_andAgainWhenRenewed() throws Exception {
        Path pem = Files.writeString(directory.resolve("site.pem"), PEM);
        String file = file("tls: {certificate: site.pem}");
        FakePlatform platform = new FakePlatform(directory, file);

        platform.assertConverged(file);
        String before = platform.cluster.files().toString();

        Files.writeString(pem, PEM + " again");

        assertThat(platform.apply(file)).filteredOn(step -> step.contains("site.pem")).hasSize(2);
        assertThat(platform.printed.toString()).doesNotContain("confidential");
        assertThat(platform.cluster.files().toString())
                .isNotEqualTo(before)
                .containsPattern("crt /srv/aplomb/releases/\\w+/site.pem ")
                .doesNotContain("confidential");

        Source original = Source.read(directory + "/platform.yaml");
        Desired expected = original.compile(original.contents().main());
        try (OutputStream out = Files.newOutputStream(directory.resolve("bundle"))) {
            original.writeBundle(out);
        }
        Files.delete(pem);
        Source copy = Source.readBundle(directory.resolve("bundle"));
        assertThat(copy.compile(copy.contents().main())).isEqualTo(expected);
    }

    @Test
    void orderThatFails_failsTheRunWithItsReason_andIsRepeatedByTheNext() throws Exception {
        List<String> names = List.of("www.example.org", "example.org");
        String file = file("tls: {acme: a@example.org, domains: [www.example.org, example.org]}");
        FakePlatform platform = new FakePlatform(directory);
        platform.cluster.order = new CertificateOrder(names, names, "", 0, 0);
        platform.cluster.nextOrder =
                new CertificateOrder(names, names.subList(0, 1), "no answer", 1, 0);

        assertThatThrownBy(() -> platform.apply(file))
                .hasMessageContaining("no certificate for www.example.org: no answer")
                .hasMessageContaining("leads only to 192.0.2.100");
        assertThat(platform.printed.toString()).doesNotContain("https://", "[rollback]");

        platform.cluster.nextOrder = new CertificateOrder(names, List.of(), "", 2, 0);

        assertThat(platform.apply(file)).isEmpty();
        assertThat(platform.printed.toString()).contains("is at https://www.example.org/");
    }

    @Test
    void certificate_isRefusedIfMissingOrWithoutKey_andIsInNoRelease() throws Exception {
        FakePlatform platform = new FakePlatform(directory);
        String file = file("tls: {certificate: web/site.pem}");

        assertThatThrownBy(() -> platform.apply(file)).hasMessageContaining("there is no file");
        Files.writeString(directory.resolve("web/site.pem"), "CERTIFICATE-----");
        assertThatThrownBy(() -> platform.apply(file)).hasMessageContaining("and its key");
        Files.writeString(directory.resolve("web/site.pem"), PEM);
        Files.writeString(directory.resolve("web/site.key"), KEY);
        assertThat(platform.apply(file)).isNotEmpty();
        assertThat(
                        Source.read(directory.resolve("platform.yaml").toString())
                                .files("web")
                                .entries())
                .noneMatch(entry -> entry.path().contains("site."))
                .isNotEmpty();
    }

    @Test
    void certificate_isNotReleasedByADeployEither() throws Exception {
        Files.writeString(
                Files.createDirectories(directory.resolve("web")).resolve("site.pem"), PEM);
        FakePlatform platform =
                new FakePlatform(directory, file("tls: {certificate: web/site.pem}"));
        List<String> printed = new ArrayList<>();

        new ApplicationChange(platform.cluster, "web", printed::add)
                .release(new SourceTree(directory.resolve("web"), "web", true), "ci", "");

        assertThat(printed).containsExactly("No changes: web has these files.");
    }

    @Test
    void ipv6Address_isAddedAndRemoved_andUndoneIfItDoesNotStart() throws Exception {
        FakePlatform platform = new FakePlatform(directory);
        String file = file("ipv6: '2001:db8::100'");

        platform.cluster.sick.add(Desired.IPV6_ADDRESS);
        assertThatThrownBy(() -> platform.apply(file)).hasMessageContaining("IPv6 address");
        platform.cluster.sick.clear();
        platform.assertConverged(FakePlatform.FILE);

        assertThat(platform.apply(file)).anyMatch(step -> step.contains("2001:db8::100"));
        platform.assertConverged(file);

        platform.confirmed.add("ipv6");
        assertThat(platform.apply(FakePlatform.FILE))
                .anyMatch(step -> step.contains("IPv6 address"));
        platform.assertConverged(FakePlatform.FILE);
    }
}
