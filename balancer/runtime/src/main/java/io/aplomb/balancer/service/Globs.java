package io.aplomb.balancer.service;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** The files that a path with {@code * ? [...]} matches. */
final class Globs {

    private Globs() {}

    /**
     * In alphabetical order, as glob(3) gives them; nothing where a folder cannot be read.
     *
     * @param pattern absolute
     */
    static List<Path> matching(Path pattern) {
        List<Path> found = List.of(pattern.getRoot());
        for (Path name : pattern) {
            List<Path> next = new ArrayList<>();
            found.forEach(folder -> next.addAll(inside(folder, name.toString())));
            found = next;
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> inside(Path folder, String name) {
        if (name.chars().noneMatch(c -> c == '*' || c == '?' || c == '[')) {
            Path only = folder.resolve(name);
            return Files.exists(only) ? List.of(only) : List.of();
        }
        List<Path> found = new ArrayList<>();
        // Braces mean nothing to nginx, and something to Java.
        String glob = name.replace("{", "\\{").replace("}", "\\}");
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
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
