package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens log files for appending, and creates them if necessary. Thread-safe. */
public final class AppendedFiles {
    /** O_WRONLY, O_CREAT, O_NOCTTY, O_APPEND and O_CLOEXEC. */
    private static final int FLAGS = 01 | 0100 | 0400 | 02000 | 02000000;

    private static final int O_NONBLOCK = 04000;
    static final int O_NOFOLLOW =
            System.getProperty("os.arch").matches("aarch64|ppc64.*") ? 0100000 : 0400000;
    private static final int MODE = 0644;
    private static final int PRIVATE_MODE = 0600;
    private static final int S_IFMT = 0170000;
    private static final int S_IFIFO = 0010000;
    private static final MethodHandle OPEN =
            Libc.variadicIntFunction("open", 2, ADDRESS, JAVA_INT, JAVA_INT);

    private AppendedFiles() {}

    /** Returns a new descriptor, which the caller must close. */
    public static int open(Path file) throws IOException {
        return open(file, file, 0, MODE);
    }

    /**
     * Like {@link #open(Path)}, for root on behalf of a user who may control part of the path. That
     * part must not contain links, with which the user could obtain access to any file.
     */
    public static int open(Path file, PathTrustCheck check) throws IOException {
        Path real = resolveTrustedPart(file.toAbsolutePath(), check);
        int directory = Descriptors.openPath(String.valueOf(real.getParent()));
        try {
            if (!Files.readSymbolicLink(pathOf(directory)).equals(real.getParent())) {
                throw new IOException(
                        file + ": a link that the 'user' can change leads to its directory");
            }
            int descriptor =
                    open(
                            file,
                            pathOf(directory).resolve(real.getFileName()),
                            O_NOFOLLOW | O_NONBLOCK,
                            MODE);
            if (!Files.getAttribute(pathOf(descriptor), "unix:nlink").equals(1)) {
                Descriptors.close(descriptor);
                throw new IOException(file + " has several hard links");
            }
            return descriptor;
        } finally {
            Descriptors.close(directory);
        }
    }

    /**
     * Like {@link #open(Path)}, in a directory that others can write. It refuses a link or a FIFO,
     * and never blocks. A new file has mode 0600.
     */
    public static int openPrivate(Path file) throws IOException {
        int descriptor = open(file, file, O_NOFOLLOW | O_NONBLOCK, PRIVATE_MODE);
        try {
            if (!Files.getAttribute(pathOf(descriptor), "unix:nlink").equals(1)
                    || ((int) Files.getAttribute(pathOf(descriptor), "unix:mode") & S_IFMT)
                            == S_IFIFO) {
                throw new IOException(file + " is a FIFO or has several hard links");
            }
            return descriptor;
        } catch (IOException refused) {
            Descriptors.close(descriptor);
            throw refused;
        }
    }

    private static Path resolveTrustedPart(Path path, PathTrustCheck check) {
        Path parent = path.getParent();
        try {
            return check.resolveLinks(path);
        } catch (IOException untrusted) {
            return parent == null
                    ? path
                    : resolveTrustedPart(parent, check).resolve(path.getFileName()).normalize();
        }
    }

    private static Path pathOf(int descriptor) {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    private static int open(Path shown, Path path, int flags, int mode) throws SystemCallException {
        return Libc.call(
                "open " + shown,
                (arena, state) ->
                        (int)
                                OPEN.invokeExact(
                                        state,
                                        arena.allocateFrom(path.toString()),
                                        FLAGS | flags,
                                        mode));
    }
}
