package io.aplomb.vip.keepalived.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Severity;
import io.aplomb.testkit.SeedFiles;
import io.aplomb.vip.keepalived.TestConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An optional test that the golden files have the published configurations of the course and the
 * thesis.
 */
final class SeedConfigurationsTest {

    private static final String SUFFIX = ".keepalived.conf";

    @Test
    void seeds_allOfThem_areTheFourBelow() throws IOException {
        try (Stream<Path> files = Files.list(SeedFiles.PUBLISHED.directory())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.endsWith(SUFFIX))
                    .extracting(name -> name.replace(SUFFIX, ""))
                    .containsExactlyInAnyOrder(
                            "module16-master", "module16-backup", "these-master", "these-slave");
        }
    }

    @ParameterizedTest
    @CsvSource({"module16-master", "module16-backup", "these-master", "these-slave"})
    void load_seed_isTheOneOfTheGoldenFiles(String name) throws IOException {
        Path seed = SeedFiles.PUBLISHED.directory().resolve(name + SUFFIX);
        String text = Files.readString(seed);

        assertThat(TestConfigs.found(TestConfigs.load(text), Severity.ERROR)).isEmpty();
        assertThat(Path.of("src/test/resources/io/aplomb/vip/keepalived/golden/" + name + ".conf"))
                .hasContent(text);
    }
}
