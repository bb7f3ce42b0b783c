package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/**
 * Example configuration extracted from a documentation page, from the block that starts with {@code
 * # NAME}.
 */
final class Recipe {
    private Recipe() {}

    /** Returns the text with machine-specific replacements applied. Each replacement must match. */
    static String of(String page, String name, Map<String, String> replacements)
            throws IOException {
        List<String> lines =
                Files.readAllLines(ProjectDirectory.root().resolve("docs").resolve(page));
        assertThat(lines).contains("# " + name);
        List<String> after = lines.subList(lines.indexOf("# " + name) + 1, lines.size());
        String text = String.join("\n", after.subList(0, after.indexOf("```"))) + "\n";
        for (Map.Entry<String, String> each : replacements.entrySet()) {
            assertThat(text).contains(each.getKey());
            text = text.replace(each.getKey(), each.getValue());
        }
        return text;
    }
}
