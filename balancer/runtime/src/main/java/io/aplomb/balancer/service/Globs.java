package io.aplomb.balancer.service;

import io.aplomb.balancer.tls.StartupFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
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
        if (isLiteral(name)) {
            return List.of(directory.resolve(name));
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(matcher(name)).filter(Files::isDirectory).sorted().toList();
        } catch (IOException | PatternSyntaxException _) {
            return List.of();
        }
    }

    private static List<Path> files(Path directory, String name) {
        if (isLiteral(name)) {
            Path only = directory.resolve(name);
            return StartupFiles.isReadable(only) && !StartupFiles.isDirectory(only)
                    ? List.of(only)
                    : List.of();
        }
        try {
            return StartupFiles.list(directory).stream().filter(matcher(name)).toList();
        } catch (IOException | PatternSyntaxException _) {
            return List.of();
        }
    }

    private static boolean isLiteral(String name) {
        return name.chars().noneMatch(c -> c == '*' || c == '?' || c == '[');
    }

    private static Predicate<Path> matcher(String name) {
        // Braces are literal in nginx but special in Java globs.
        PathMatcher glob =
                FileSystems.getDefault()
                        .getPathMatcher("glob:" + name.replace("{", "\\{").replace("}", "\\}"));
        return entry ->
                glob.matches(entry.getFileName())
                        && (name.startsWith(".")
                                || !entry.getFileName().toString().startsWith("."));
    }
}
