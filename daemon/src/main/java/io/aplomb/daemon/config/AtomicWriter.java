package io.aplomb.daemon.config;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Replaces files completely or not at all, even across a power failure. */
@FunctionalInterface
interface AtomicWriter {
    /** The writer of the local file system. */
    AtomicWriter DISK = AtomicWriter::writeToDisk;

    /** Replaces a file, keeping its owner and mode. A new file is accessible only to its owner. */
    void write(Path file, byte[] content) throws IOException;

    private static void writeToDisk(Path file, byte[] content) throws IOException {
        try {
            AtomicFile.write(
                    file,
                    content,
                    Mode.PRIVATE,
                    Option.FOLLOW_LINK,
                    Option.KEEP_MODE,
                    Option.KEEP_OWNER);
        } catch (FileSystemException refused) {
            // The EBUSY of rename(2) does not suggest a remedy.
            if (refused.getOtherFile() == null || !SystemError.EBUSY.matches(refused)) {
                throw refused;
            }
            throw new FileSystemException(
                    refused.getOtherFile(),
                    null,
                    "is a mount point and cannot be replaced atomically; mount its directory instead");
        }
    }
}
