package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The project's root directory and its source files, excluding build output. */
public final class ProjectDirectory {
    private static final Set<String> EXCLUDED = Set.of(".git", "target", ".idea", ".vscode", "out");

    private ProjectDirectory() {}

    /** Returns the directory that contains {@code mvnw}, from any module. */
    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            Path parent = directory.getParent();
            if (parent == null) {
                throw new IllegalStateException(
                        "not inside the project: " + Path.of("").toAbsolutePath());
            }
            directory = parent;
        }
        return directory;
    }

    /** Returns every project file, relative to the root. */
    public static List<Path> files() {
        Path root = root();
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .map(root::relativize)
                    .filter(ProjectDirectory::isProjectFile)
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static boolean isProjectFile(Path path) {
        for (Path part : path) {
            if (EXCLUDED.contains(part.toString())) {
                return false;
            }
        }
        return true;
    }
}
