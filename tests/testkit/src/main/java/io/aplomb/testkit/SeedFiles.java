package io.aplomb.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The two sets of configuration files of the seed documents; see tests/seeds/README.md. */
public enum SeedFiles {
    /** The project's own files, which use the same directives as the published ones. */
    OWN,

    /** The authors' files. They are not in the repository, so their tests are optional. */
    PUBLISHED;

    /** Returns the set for the system tests, which the property {@code aplomb.seedFiles} names. */
    public static SeedFiles selected() {
        return valueOf(System.getProperty("aplomb.seedFiles", OWN.name()));
    }

    /** Returns the directory of the files. Skips the test if the published ones are missing. */
    public Path directory() {
        if (this == OWN) {
            return ProjectDirectory.root().resolve("tests/seeds");
        }
        Path directory = ProjectDirectory.root().resolveSibling("shared/seed-configs");
        assumeTrue(
                Files.isDirectory(directory),
                "an optional corpus, which is not part of the repository, is missing");
        return directory;
    }

    /** Returns the number, from 1, of the first line of a file that contains a text. */
    public int lineOf(String file, String text) throws IOException {
        List<String> lines =
                Files.readAllLines(directory().resolve(file), StandardCharsets.ISO_8859_1);
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index).contains(text)) {
                return index + 1;
            }
        }
        throw new AssertionError("%s has no line with '%s'".formatted(file, text));
    }
}
