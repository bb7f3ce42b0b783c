package io.aplomb.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the program has the messages that docs/guides/troubleshooting.md explains. */
class TroubleshootingPageTest {
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `([^|]+)` \\|");
    private static final Pattern PLACEHOLDER = Pattern.compile("%(\\d\\$)?[sd]|\\{\\d}");

    @Test
    void everyQuotedMessage_isInTheSources() throws IOException {
        Path root = ProjectDirectory.root();
        List<String> missing = new ArrayList<>();
        FIRST_CELL
                .matcher(Files.readString(root.resolve("docs/guides/troubleshooting.md")))
                .results()
                .map(cell -> cell.group(1).replaceAll("[A-Z]{4,}", "%s"))
                .forEach(cell -> missing.addAll(List.of(cell.split("`, `", -1))));
        assertThat(missing).hasSizeGreaterThan(20);

        for (Path file : ProjectDirectory.files()) {
            if (file.toString()
                    .matches("(platform|foundation/api).*/main/.*\\.(java|properties)")) {
                String text =
                        PLACEHOLDER.matcher(Files.readString(root.resolve(file))).replaceAll("%s");
                missing.removeIf(text::contains);
            }
        }

        assertThat(missing).isEmpty();
    }
}
