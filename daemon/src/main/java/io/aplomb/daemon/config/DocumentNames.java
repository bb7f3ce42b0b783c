package io.aplomb.daemon.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Derives short unique names for files: the file name, with as many parent directories as needed.
 */
final class DocumentNames {
    private DocumentNames() {}

    /**
     * Returns the files by short name, in path order.
     *
     * @param files absolute paths
     */
    static Map<String, Path> of(Collection<Path> files) {
        List<Path> sorted = List.copyOf(new TreeSet<>(files));
        Map<String, Path> names = new LinkedHashMap<>();
        for (Path file : sorted) {
            int parts = 1;
            while (parts < file.getNameCount() && isShared(suffix(file, parts), file, sorted)) {
                parts++;
            }
            names.put(suffix(file, parts).toString(), file);
        }
        return names;
    }

    private static Path suffix(Path file, int parts) {
        return file.subpath(file.getNameCount() - parts, file.getNameCount());
    }

    private static boolean isShared(Path suffix, Path file, List<Path> files) {
        return files.stream().anyMatch(other -> !other.equals(file) && other.endsWith(suffix));
    }
}
