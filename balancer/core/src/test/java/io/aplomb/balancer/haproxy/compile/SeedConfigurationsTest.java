package io.aplomb.balancer.haproxy.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.base.Bytes;
import io.aplomb.base.Severity;
import io.aplomb.testkit.SeedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the configurations of the courses and the thesis, and those that imitate them. */
class SeedConfigurationsTest {

    /** Resolver in which all certificates and error files exist, as on the authors' machines. */
    private enum AllFilesExist implements FileResolver {
        INSTANCE;

        @Override
        public Kind kind(String path) {
            return Kind.FILE;
        }

        @Override
        public Content read(String path) {
            return new Content.Data(Bytes.ofUtf8("HTTP/1.0 503 Busy\r\n\r\n"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void load_configurationsThatNameRealAddresses_compile(SeedFiles seeds) throws IOException {
        for (String name : List.of("chapitre59", "module16", "these-corosync")) {
            LoadResult result = load(seeds, name);

            assertThat(errorLines(result)).as(name).isEmpty();
            assertThat(result.config()).as(name).isNotNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void load_thesisWithPlaceholders_isRefusedAtEachOfThem(SeedFiles seeds) throws IOException {
        LoadResult result = load(seeds, "these-keepalived");

        assertThat(result.config()).isNull();
        String file = "these-keepalived.haproxy.cfg";
        assertThat(errorLines(result))
                .containsExactlyInAnyOrder(
                        seeds.lineOf(file, "6.ABC"),
                        seeds.lineOf(file, "X.ABC"),
                        seeds.lineOf(file, "Y.ABC"));
    }

    @ParameterizedTest
    @EnumSource
    void load_fragmentWithoutItsBackends_isRefusedWhereTheyAreNamed(SeedFiles seeds)
            throws IOException {
        LoadResult result = load(seeds, "module16-acl");

        String file = "module16-acl.haproxy.cfg";
        assertThat(errorLines(result))
                .containsExactly(seeds.lineOf(file, "admin_back"), seeds.lineOf(file, "http_back"));
    }

    private static Set<Integer> errorLines(LoadResult result) {
        return result.diagnostics().stream()
                .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                .map(diagnostic -> diagnostic.position().line())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static LoadResult load(SeedFiles seeds, String name) throws IOException {
        Path file = seeds.directory().resolve(name + ".haproxy.cfg");
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return HaproxyConfig.load(
                List.of(new ConfigSource(name, text)),
                Map.of(),
                AllFilesExist.INSTANCE,
                LoadOptions.forHost("haproxy1"));
    }
}
