package io.aplomb.balancer.service;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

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
        List<Path> found = List.of(pattern.getRoot());
        for (Path name : pattern) {
            List<Path> next = new ArrayList<>();
            found.forEach(directory -> next.addAll(inside(directory, name.toString())));
            found = next;
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> inside(Path directory, String name) {
        if (name.chars().noneMatch(c -> c == '*' || c == '?' || c == '[')) {
            Path only = directory.resolve(name);
            return Files.exists(only) ? List.of(only) : List.of();
        }
        List<Path> found = new ArrayList<>();
        // Braces are literal in nginx but special in Java globs.
        String glob = name.replace("{", "\\{").replace("}", "\\}");
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            for (Path entry : entries) {
                if (name.startsWith(".") || !entry.getFileName().toString().startsWith(".")) {
                    found.add(entry);
                }
            }
        } catch (IOException | PatternSyntaxException _) {
            return List.of();
        }
        found.sort(null);
        return found;
    }
}
