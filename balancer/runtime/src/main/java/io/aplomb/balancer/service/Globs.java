package io.aplomb.balancer.service;

import io.aplomb.balancer.tls.StartupFiles;
import io.aplomb.base.ShellPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Expands paths that contain the wildcards {@code * ? [...]}. */
final class Globs {

    private Globs() {}

    /**
     * Returns the matching files in alphabetical order, like glob(3), skipping unreadable
     * directories.
     *
     * @param pattern an absolute path
     */
    static List<Path> matching(Path pattern) {
        List<Path> directories = List.of(pattern.getRoot());
        for (Path name : Objects.requireNonNullElse(pattern.getParent(), pattern.getRoot())) {
            directories =
                    directories.stream()
                            .flatMap(each -> subdirectories(each, name.toString()).stream())
                            .toList();
        }
        String name = String.valueOf(pattern.getFileName());
        return directories.stream().flatMap(each -> files(each, name).stream()).toList();
    }

    private static List<Path> subdirectories(Path directory, String name) {
        if (!ShellPattern.hasWildcards(name)) {
            return List.of(directory.resolve(name));
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(matcher(name)).filter(Files::isDirectory).sorted().toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<Path> files(Path directory, String name) {
        if (!ShellPattern.hasWildcards(name)) {
            Path only = directory.resolve(name);
            return StartupFiles.isReadable(only) && !StartupFiles.isDirectory(only)
                    ? List.of(only)
                    : List.of();
        }
        try {
            return StartupFiles.list(directory).stream().filter(matcher(name)).toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Predicate<Path> matcher(String name) {
        ShellPattern pattern = new ShellPattern(name, true, true, true);
        return entry -> pattern.matches(String.valueOf(entry.getFileName()));
    }
}
