package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.model.CertificateSearch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateFilesTest {

    private static final String KEY_BEGINS = "-----BEGIN RSA PRIVATE KEY-----";

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "certs/site.crt, certs/site.crt.key",
        "certs/site.crt, certs/site.key",
        "certs/site.crt, private/site.key",
        "live/fullchain.pem, live/privkey.pem"
    })
    void withKey_keyInAFileOfItsOwn_findsIt(String certificate, String key) throws Exception {
        String both = Files.readString(Path.of(resource()));
        int begin = both.indexOf(KEY_BEGINS);
        int end = both.indexOf("-----\n", begin + KEY_BEGINS.length() + 1) + 6;
        write(certificate, both.substring(0, begin) + both.substring(end));
        write(key, both.substring(begin, end));

        assertThat(CertificateFiles.withKey(directory.resolve(certificate)).key()).isNotNull();
    }

    @Test
    void withKey_configuredKeyFile_takesPrecedenceOverAdjacentOne() throws Exception {
        String both = Files.readString(Path.of(resource()));
        int begin = both.indexOf(KEY_BEGINS);
        int end = both.indexOf("-----\n", begin + KEY_BEGINS.length() + 1) + 6;
        write("site.crt", both.substring(0, begin) + both.substring(end));
        write("site.key", "");
        write("secret", both.substring(begin, end));
        Path file = directory.resolve("site.crt");
        Map<String, String> keys = Map.of(file.toString(), directory.resolve("secret").toString());
        CertificateSearch search =
                new CertificateSearch(
                        null,
                        null,
                        List.of(CertificateSearch.Extra.KEY),
                        false,
                        List.of(),
                        false,
                        keys,
                        Map.of());

        assertThat(CertificateFiles.withKey(file, search).key()).isNotNull();
    }

    @Test
    void checked_chainBeforeTheCertificate_namesTheOrder() throws Exception {
        PemBundle site = CertificateFiles.withKey(Path.of(resource()));
        PemBundle reversed =
                site.withChain(
                        List.of(
                                TestCertificate.root("root").certificate(),
                                site.certificates().getFirst()));

        assertThatThrownBy(() -> reversed.checked("site.pem"))
                .hasMessageContaining("must come before its chain");
    }

    private void write(String name, String text) throws Exception {
        Path file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private static String resource() throws Exception {
        return Path.of(
                        Objects.requireNonNull(
                                        CertificateFilesTest.class.getResource(
                                                "/tls/site-pkcs1.pem"))
                                .toURI())
                .toString();
    }
}
