package io.aplomb.daemon.config;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Atomic, durable file operations. Each takes effect completely or not at all, even across a power
 * failure, and is on disk when it returns. The crash safety of the history depends only on this.
 */
interface AtomicFileOperations {

    /**
     * Replaces a file's content, keeping its owner and mode. A new file is accessible only to its
     * owner.
     */
    void write(Path file, byte[] content) throws IOException;

    /** Renames a file within its directory. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file if it exists. */
    void delete(Path file) throws IOException;
}
