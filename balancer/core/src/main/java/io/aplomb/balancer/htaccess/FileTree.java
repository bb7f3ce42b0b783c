package io.aplomb.balancer.htaccess;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The files of a site. Symbolic links are followed. */
public interface FileTree {
    /** What a path names. */
    enum Kind {
        NOTHING,
        DIRECTORY,
        EMPTY_FILE,
        FILE;

        boolean isFile() {
            return this == FILE || this == EMPTY_FILE;
        }
    }

    /**
     * Examines a path.
     *
     * @throws UncheckedIOException if it is unknown whether the path exists
     */
    Kind kind(String path);

    /** Reads a {@code .htaccess} file that exists. */
    Htaccess rules(String path) throws IOException;
}
