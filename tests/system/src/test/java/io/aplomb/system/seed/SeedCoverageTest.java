package io.aplomb.system.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the tests and pages that docs/reference/seeds.md names exist. */
final class SeedCoverageTest {
    private static final Path PAGE = ProjectDirectory.root().resolve("docs/reference/seeds.md");

    private static List<String> matches(Path file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    @Test
    void everyTest_exists() throws IOException {
        Set<String> files =
                ProjectDirectory.files().stream()
                        .map(it -> String.valueOf(it.getFileName()))
                        .collect(Collectors.toSet());

        assertThat(matches(PAGE, "`(\\w+(?:Test|Soak))`"))
                .isNotEmpty()
                .allMatch(name -> files.contains(name + ".java"));
    }

    @Test
    void everyPageAndSection_exists() throws IOException {
        List<String> links = matches(PAGE, "]\\(([^)]+)\\)");
        assertThat(links).isNotEmpty();
        for (String link : links) {
            String[] parts = link.split("#", 2);
            Path target = PAGE.resolveSibling(parts[0]);
            assertThat(target).exists();
            if (parts.length > 1) {
                assertThat(matches(target, "(?m)^#+ (.*)"))
                        .map(SeedCoverageTest::anchor)
                        .as(link)
                        .contains(parts[1]);
            }
        }
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
