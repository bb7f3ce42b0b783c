package io.aplomb.balancer.observability.log;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.PinnedFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code backing-file} of a ring, a fixed-size circular file in which a NUL follows the newest
 * line. It is written rather than mapped, so that a full disk causes an error instead of a crash.
 * Not thread-safe.
 */
final class RingFile {

    private static final Logger LOG = LoggerFactory.getLogger(RingFile.class);

    private final Path path;
    private final RandomAccessFile file;
    private final int sizeBytes;
    private int position;
    private boolean failed;

    private RingFile(Path path, int sizeBytes) throws IOException {
        this.path = path;
        this.sizeBytes = sizeBytes;
        // A directory of root's may still be writable for a group.
        try (PinnedFile pinned = PinnedFile.of(path)) {
            this.file = new RandomAccessFile(pinned.path().toFile(), "rw");
        }
    }

    /**
     * Creates a new file and renames the previous one to NAME.bak. Root does so as the directory's
     * owner. On failure, logs a warning and returns null.
     */
    static @Nullable RingFile create(String name, int sizeBytes) {
        Path path = Path.of(name);
        try {
            int owner = (int) Files.getAttribute(path.resolveSibling("."), "unix:uid");
            return SystemAccount.withId(owner).call(() -> replace(path, sizeBytes));
        } catch (IOException failure) {
            LOG.warn("backing-file {} cannot be created: {}", name, failure.toString());
            return null;
        }
    }

    private static RingFile replace(Path path, int sizeBytes) throws IOException {
        if (Files.isRegularFile(path) && Files.size(path) == 0) {
            Files.delete(path);
        } else if (Files.isRegularFile(path)) {
            Files.move(path, Path.of(path + ".bak"), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.createFile(
                path,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return new RingFile(path, sizeBytes);
    }

    /** Adds a line, which must not include a terminator. */
    void append(byte[] line) {
        int length = Math.min(line.length, sizeBytes - 2);
        byte[] bytes = Arrays.copyOf(line, length + 2);
        bytes[length] = '\n';
        bytes[length + 1] = 0;
        int first = Math.min(bytes.length, sizeBytes - position);
        try {
            file.seek(position);
            file.write(bytes, 0, first);
            if (first < bytes.length) {
                file.seek(0);
                file.write(bytes, first, bytes.length - first);
            }
            position = (position + length + 1) % sizeBytes;
        } catch (IOException failure) {
            warnOnce(failure);
        }
    }

    void close() {
        try {
            file.close();
        } catch (IOException failure) {
            warnOnce(failure);
        }
    }

    private void warnOnce(IOException failure) {
        if (!failed) {
            failed = true;
            LOG.warn("backing-file {} loses lines: {}", path, failure.toString());
        }
    }
}
