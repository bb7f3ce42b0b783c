package io.aplomb.host.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Operations on directory trees. None of them follows a symbolic link. */
public final class FileTrees {

    private FileTrees() {}

    /** Returns whether a path is a directory, and not a link to one. */
    public static boolean isDirectory(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the entries of a directory in order of name; none if it is not a directory. */
    public static List<Path> children(Path directory) throws IOException {
        if (!isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Passes everything but the directories to a consumer, in order of name. */
    public static void forEachFile(Path directory, Consumer<Path> consumer) throws IOException {
        for (Path each : children(directory)) {
            if (isDirectory(each)) {
                forEachFile(each, consumer);
            } else {
                consumer.accept(each);
            }
        }
    }

    /** Deletes a file or a directory with its contents, if it exists. */
    public static void delete(Path tree) throws IOException {
        for (Path each : children(tree)) {
            delete(each);
        }
        boolean _ = Files.deleteIfExists(tree);
    }

    /**
     * Moves the files of one tree into another.
     *
     * @param replace whether a file replaces one of the same name; if not, it stays where it is
     */
    public static void merge(Path from, Path to, boolean replace) throws IOException {
        if (isDirectory(from) && isDirectory(to)) {
            for (Path each : children(from)) {
                merge(each, to.resolve(each.getFileName()), replace);
            }
            if (children(from).isEmpty()) {
                Files.delete(from);
            }
        } else if (replace || !Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
            delete(to);
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
