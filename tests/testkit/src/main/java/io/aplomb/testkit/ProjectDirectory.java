package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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
        return filesIn(root).map(root::relativize).sorted().toList();
    }

    /** Does not enter the excluded directories, in which another build may be deleting files. */
    private static Stream<Path> filesIn(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries
                    .filter(entry -> !EXCLUDED.contains(String.valueOf(entry.getFileName())))
                    .toList()
                    .stream()
                    .flatMap(
                            entry ->
                                    Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                                            ? filesIn(entry)
                                            : Stream.of(entry).filter(Files::isRegularFile));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
