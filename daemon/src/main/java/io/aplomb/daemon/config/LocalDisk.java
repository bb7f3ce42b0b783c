package io.aplomb.daemon.config;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Atomic file operations on the local file system. */
final class LocalDisk implements AtomicFileOperations {

    @Override
    public void write(Path file, byte[] content) throws IOException {
        try {
            AtomicFile.write(
                    file,
                    content,
                    Mode.PRIVATE,
                    Option.FOLLOW_LINK,
                    Option.KEEP_MODE,
                    Option.KEEP_OWNER);
        } catch (FileSystemException refused) {
            throw explain(refused);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            AtomicFile.rename(from, to);
        } catch (FileSystemException refused) {
            throw explain(refused);
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        AtomicFile.delete(file);
    }

    /** Replaces the EBUSY of rename(2) with a message that tells the user what to do. */
    private static FileSystemException explain(FileSystemException refused) {
        if (refused.getOtherFile() == null
                || !String.valueOf(refused.getReason()).contains("busy")) {
            return refused;
        }
        return new FileSystemException(
                refused.getOtherFile(),
                null,
                "is a mount point and cannot be replaced atomically; mount its directory instead");
    }
}
