package io.aplomb.balancer.haproxy.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ModelDump;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostic;
import io.aplomb.testkit.GoldenFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the diagnostics and models of small configurations with golden files. After an intended
 * change, run with the environment variable {@code APLOMB_GOLDEN_RECORD=true} and review the diff.
 */
class GoldenModelTest {

    private static final Path CORPUS =
            Path.of("src/test/resources/io/aplomb/balancer/haproxy/compile/golden");

    private static final MemoryFiles FILES =
            new MemoryFiles(
                    Map.of(
                            "/etc/aplomb/site.pem", "certificate and key",
                            "/etc/aplomb/ca.pem", "certificates",
                            "/etc/aplomb/503.http", "HTTP/1.0 503 Busy\r\n\r\nbusy\r\n",
                            "/etc/aplomb/blocked.lst", "10.0.0.1\n10.0.0.2\n",
                            "/etc/aplomb/page.html", "<p>closed</p>\n",
                            "/etc/resolv.conf", "search example.com\nnameserver 10.0.0.53\n"));

    static Stream<Path> configurations() throws IOException {
        try (Stream<Path> files = Files.list(CORPUS)) {
            return files
                    .filter(file -> file.toString().endsWith(".cfg"))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void load_configuration_matchesGoldenFile(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        LoadResult result =
                HaproxyConfig.load(
                        List.of(new ConfigSource(String.valueOf(file.getFileName()), text)),
                        Map.of(),
                        FILES,
                        LoadOptions.forHost("lb1"));
        StringBuilder actual = new StringBuilder();
        for (Diagnostic diagnostic : result.diagnostics()) {
            actual.append(diagnostic.render()).append('\n');
        }
        ProxyConfig config = result.config();
        actual.append("-- model\n").append(config == null ? "none\n" : dump(config));
        Path expected = file.resolveSibling(file.getFileName() + ".expected");
        if (GoldenFiles.isRecording()) {
            Files.writeString(expected, actual.toString());
        }
        assertThat(actual.toString()).isEqualTo(Files.readString(expected));
    }

    /** Dumps the model without the environment variables, which differ between machines. */
    private static String dump(ProxyConfig config) {
        return ModelDump.of(
                new ProxyConfig(
                        config.global(),
                        config.proxies(),
                        config.peers(),
                        config.userLists(),
                        config.caches(),
                        config.logs(),
                        config.resolvers(),
                        config.httpClient(),
                        Map.of(),
                        config.patterns(),
                        config.acmeCertificates(),
                        config.parser(),
                        null));
    }
}
