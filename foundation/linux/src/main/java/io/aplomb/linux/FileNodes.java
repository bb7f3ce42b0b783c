package io.aplomb.linux;

import static io.aplomb.linux.Libc.intFunction;
import static io.aplomb.linux.Libc.longFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;

/**
 * Operations on files that the JDK lacks, or offers only for names in the locale's encoding. Names
 * are bytes without a terminator. Thread-safe. A failed call throws {@link SystemCallException}.
 */
public final class FileNodes {
    private static final int S_IFSOCK = 0140000;
    private static final int ENODATA = 61;
    private static final int EOPNOTSUPP = 95;

    private static final MethodHandle SYMLINK = intFunction("symlink", ADDRESS, ADDRESS);
    private static final MethodHandle MKNOD = intFunction("mknod", ADDRESS, JAVA_INT, JAVA_LONG);
    private static final MethodHandle LREMOVEXATTR = intFunction("lremovexattr", ADDRESS, ADDRESS);
    private static final MethodHandle LGETXATTR =
            longFunction("lgetxattr", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG);

    private static final MethodHandle LSETXATTR =
            intFunction("lsetxattr", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT);

    private static final MethodHandle LLISTXATTR =
            longFunction("llistxattr", ADDRESS, ADDRESS, JAVA_LONG);

    /** The limit of Linux for the list of a file's attributes, and for the value of one. */
    public static final int MAX_ATTRIBUTE_BYTES = 64 << 10;

    private static final MethodHandle STATFS = intFunction("statfs", ADDRESS, ADDRESS);

    /** The size of struct statfs on 64-bit systems, and the indexes of its fields. */
    private static final int STATFS_LONGS = 15;

    private static final int F_BLOCKS = 2;
    private static final int F_BAVAIL = 4;
    private static final int F_FILES = 5;
    private static final int F_FFREE = 6;
    private static final int F_FRSIZE = 9;

    /**
     * The size and the use of a file system.
     *
     * @param usableBytes the free space that does not need privileges
     * @param usedInodesPercent 0 if the inodes have no limit
     */
    public record Usage(long totalBytes, long usableBytes, int usedInodesPercent) {}

    private FileNodes() {}

    /** Creates a symbolic link whose target is not normalized (symlink(2)). */
    public static void makeLink(byte[] path, byte[] target) throws SystemCallException {
        Libc.call(
                "symlink",
                (arena, state) ->
                        (int) SYMLINK.invokeExact(state, text(arena, target), text(arena, path)));
    }

    /** Creates the file of a unix socket, on which nobody listens, with mode 0 (mknod(2)). */
    public static void makeSocket(byte[] path) throws SystemCallException {
        Libc.call(
                "mknod",
                (arena, state) -> (int) MKNOD.invokeExact(state, text(arena, path), S_IFSOCK, 0L));
    }

    /** Removes the ACL that a directory passes on to new files, if it has one (acl(5)). */
    public static void removeDefaultAcl(byte[] path) throws SystemCallException {
        removeAttribute(path, "system.posix_acl_default");
    }

    /** Removes an extended attribute of a file, or of a symbolic link itself, if it has that. */
    public static void removeAttribute(byte[] path, String name) throws SystemCallException {
        try {
            Libc.call(
                    "lremovexattr",
                    (arena, state) ->
                            (int)
                                    LREMOVEXATTR.invokeExact(
                                            state, text(arena, path), arena.allocateFrom(name)));
        } catch (SystemCallException failed) {
            if (failed.errno() != ENODATA && failed.errno() != EOPNOTSUPP) {
                throw failed;
            }
        }
    }

    /**
     * Returns an extended attribute of a file, or of a symbolic link itself (lgetxattr(2)). The
     * result is empty if the attribute or the file does not exist. A longer value is an error.
     */
    public static byte[] attribute(byte[] path, String name, int maxBytes)
            throws SystemCallException {
        try (Arena buffers = Arena.ofConfined()) {
            MemorySegment value = buffers.allocate(maxBytes);
            int length =
                    Libc.call(
                            "lgetxattr",
                            (arena, state) ->
                                    (int)
                                            (long)
                                                    LGETXATTR.invokeExact(
                                                            state,
                                                            text(arena, path),
                                                            arena.allocateFrom(name),
                                                            value,
                                                            (long) maxBytes));
            return value.asSlice(0, length).toArray(JAVA_BYTE);
        } catch (SystemCallException failed) {
            if (failed.errno() != ENODATA && failed.errno() != SystemCallException.ENOENT) {
                throw failed;
            }
            return new byte[0];
        }
    }

    /**
     * Returns the names of the extended attributes of a file, or of a symbolic link itself
     * (llistxattr(2)); none if it does not exist.
     */
    public static List<String> attributeNames(byte[] path) throws SystemCallException {
        try (Arena buffers = Arena.ofConfined()) {
            MemorySegment names = buffers.allocate(MAX_ATTRIBUTE_BYTES);
            int length =
                    Libc.call(
                            "llistxattr",
                            (arena, state) ->
                                    (int)
                                            (long)
                                                    LLISTXATTR.invokeExact(
                                                            state,
                                                            text(arena, path),
                                                            names,
                                                            names.byteSize()));
            String text = new String(names.asSlice(0, length).toArray(JAVA_BYTE), UTF_8);
            return length == 0 ? List.of() : List.of(text.split("\0"));
        } catch (SystemCallException failed) {
            if (failed.errno() != SystemCallException.ENOENT) {
                throw failed;
            }
            return List.of();
        }
    }

    /** Sets an extended attribute of a file, or of a symbolic link itself (lsetxattr(2)). */
    public static void setAttribute(byte[] path, String name, byte[] value)
            throws SystemCallException {
        Libc.call(
                "lsetxattr",
                (arena, state) ->
                        (int)
                                LSETXATTR.invokeExact(
                                        state,
                                        text(arena, path),
                                        arena.allocateFrom(name),
                                        arena.allocateFrom(JAVA_BYTE, value),
                                        (long) value.length,
                                        0));
    }

    /**
     * Returns the usage of the file system that has a path (statfs(2)). The JDK's {@code FileStore}
     * would first read the mount table.
     */
    public static Usage usage(byte[] path) throws SystemCallException {
        try (Arena buffers = Arena.ofConfined()) {
            MemorySegment result = buffers.allocate(JAVA_LONG, STATFS_LONGS);
            Libc.call(
                    "statfs",
                    (arena, state) -> (int) STATFS.invokeExact(state, text(arena, path), result));
            long[] fields = result.toArray(JAVA_LONG);
            long inodes = fields[F_FILES];
            return new Usage(
                    fields[F_BLOCKS] * fields[F_FRSIZE],
                    fields[F_BAVAIL] * fields[F_FRSIZE],
                    inodes <= 0 ? 0 : (int) (100.0 * (inodes - fields[F_FFREE]) / inodes));
        }
    }

    static MemorySegment text(Arena arena, byte[] bytes) {
        return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1));
    }
}
