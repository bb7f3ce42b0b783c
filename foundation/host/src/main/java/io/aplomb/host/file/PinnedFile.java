package io.aplomb.host.file;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A reference to a file in a directory that another user may be able to modify. That user could
 * replace the file by a link, and so direct a later {@code chown}, {@code chmod} or {@code open} to
 * any other file. Operations on {@link #path} cannot be redirected.
 */
public final class PinnedFile implements Closeable {
    private static final String IDENTITY = "unix:dev,ino,nlink";

    private final int descriptor;

    private PinnedFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Pins a file that this process has just created, without opening it for reading or writing.
     *
     * @throws IOException if it does not exist, or is a symbolic link or one of several hard links
     */
    public static PinnedFile of(Path file) throws IOException {
        PinnedFile pinned = new PinnedFile(Descriptors.openPath(file.toString()));
        try {
            Map<String, Object> found = Files.readAttributes(pinned.path(), IDENTITY);
            if (!found.equals(Files.readAttributes(file, IDENTITY, LinkOption.NOFOLLOW_LINKS))
                    || !Integer.valueOf(1).equals(found.get("nlink"))) {
                throw new FileSystemException(file.toString(), null, "was replaced by a link");
            }
            return pinned;
        } catch (IOException refused) {
            pinned.close();
            throw refused;
        }
    }

    /**
     * Pins a file below a trusted directory, without opening it or following any symbolic link. If
     * the file itself is a link, the link is pinned.
     *
     * @throws NoSuchFileException if it does not exist
     * @throws IOException also if the way leads through a link, or has {@code ..}
     */
    public static PinnedFile beneath(Path directory, Path relative) throws IOException {
        try {
            PinnedFile current = new PinnedFile(Descriptors.openPath(directory.toString()));
            for (Path name : relative) {
                try (PinnedFile parent = current) {
                    if (name.toString().equals("..")) {
                        throw new FileSystemException(
                                relative.toString(), null, "is outside " + directory);
                    }
                    String entry = parent.path() + "/./" + name;
                    current = new PinnedFile(Descriptors.openPathNoFollow(entry));
                }
            }
            return current;
        } catch (SystemCallException refused) {
            String file = directory.resolve(relative).toString();
            throw refused.errno() == SystemCallException.ENOENT
                    ? new NoSuchFileException(file)
                    : new IOException(
                            "cannot reach %s without following a link: %s"
                                    .formatted(file, refused.getMessage()),
                            refused);
        }
    }

    /**
     * Pins an entry of a pinned directory. If it is a symbolic link, the link is pinned.
     *
     * @param path the bytes of the directory's {@link #path}, a slash and the name
     * @throws NoSuchFileException if it does not exist
     */
    public static PinnedFile entry(byte[] path) throws IOException {
        try {
            return new PinnedFile(Descriptors.openPathNoFollow(path));
        } catch (SystemCallException refused) {
            throw refused.errno() == SystemCallException.ENOENT
                    ? new NoSuchFileException(new String(path, StandardCharsets.UTF_8))
                    : refused;
        }
    }

    /** Returns a path that leads to the file until {@link #close}, even if it is renamed. */
    public Path path() {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    /** Like {@link #path}, but also valid in the programs that this process runs as its user. */
    public Path sharedPath() throws IOException {
        return Path.of("/proc/self").toRealPath().resolve("fd/" + descriptor);
    }

    @Override
    public void close() throws IOException {
        Descriptors.close(descriptor);
    }
}
