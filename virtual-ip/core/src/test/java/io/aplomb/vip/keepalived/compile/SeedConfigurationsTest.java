package io.aplomb.vip.keepalived.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.base.Severity;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.vip.keepalived.TestConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the configurations of the course and the thesis compile unmodified. */
final class SeedConfigurationsTest {

    private static final String SUFFIX = ".keepalived.conf";

    private static Path directory() {
        Path directory = ProjectDirectory.root().resolveSibling("shared/seed-configs");
        assumeTrue(Files.exists(directory), "no " + directory + " here");
        return directory;
    }

    @Test
    void seeds_allOfThem_areTheFourBelow() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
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
        Path seed = directory().resolve(name + SUFFIX);
        String text = Files.readString(seed);

        assertThat(TestConfigs.found(TestConfigs.load(text), Severity.ERROR)).isEmpty();
        assertThat(Path.of("src/test/resources/io/aplomb/vip/keepalived/golden/" + name + ".conf"))
                .hasContent(text);
    }
}
