package io.aplomb.platform.init;

import java.util.List;
import java.util.Optional;

/**
 * The files of the directory that {@code aplomb init} reads. Paths are relative to it. A file that
 * exists and cannot be read causes an {@link java.io.UncheckedIOException}.
 */
public interface ProjectFiles {
    /** Returns the text of a regular file, without a byte order mark. */
    Optional<String> text(String path);

    /** Returns whether a path is a regular file. */
    boolean isFile(String path);

    /** Returns the sorted names in a directory, or none if the path is no directory. */
    List<String> list(String directory);
}
