package io.aplomb.daemon.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** What people call files: by their name, and by more of their path where several have it. Pure. */
final class Names {
    private Names() {}

    /**
     * The files by name, in the order of their paths.
     *
     * @param files absolute
     */
    static Map<String, Path> of(Collection<Path> files) {
        List<Path> sorted = List.copyOf(new TreeSet<>(files));
        Map<String, Path> names = new LinkedHashMap<>();
        for (Path file : sorted) {
            int parts = 1;
            while (parts < file.getNameCount() && isShared(end(file, parts), file, sorted)) {
                parts++;
            }
            names.put(end(file, parts).toString(), file);
        }
        return names;
    }

    private static Path end(Path file, int parts) {
        return file.subpath(file.getNameCount() - parts, file.getNameCount());
    }

    private static boolean isShared(Path end, Path file, List<Path> files) {
        return files.stream().anyMatch(other -> !other.equals(file) && other.endsWith(end));
    }
}
