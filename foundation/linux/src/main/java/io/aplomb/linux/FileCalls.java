package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * System calls for serving files, including the variants that fail instead of waiting for a disk.
 * Failures are frequent and are returned as a negated errno. A path holds bytes, one in each
 * character. An instance owns the memory for the arguments, and is not thread-safe.
 */
public final class FileCalls {
    private static final int PATH_MAX = 4096;
    private static final long SYS_OPENAT2 = 437;
    private static final int AT_FDCWD = -100;
    private static final int AT_EMPTY_PATH = 0x1000;

    /** O_RDONLY, O_NOCTTY, O_NONBLOCK (for a FIFO) and O_CLOEXEC. */
    private static final int OPEN_FLAGS = 0400 | 04000 | 02000000;

    private static final long RESOLVE_CACHED = 0x20;
    private static final long OPEN_HOW_BYTES = 24;
    private static final int RWF_NOWAIT = 8;
    private static final int STATX_BASIC_STATS = 0x7ff;

    /** The years 1 to 9999. The owner of a file can set a time that no date format can express. */
    private static final long MIN_SECOND = -62_135_596_800L;

    private static final long MAX_SECOND = 253_402_300_799L;

    /** Enough for struct statx and struct statfs. */
    private static final int RESULT_BYTES = 256;

    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction(
                    "syscall", 1, JAVA_LONG, JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG);
    private static final MethodHandle OPEN = Libc.variadicIntFunction("open", 2, ADDRESS, JAVA_INT);
    private static final MethodHandle CLOSE = Libc.intFunction("close", JAVA_INT);
    private static final MethodHandle STATX =
            Libc.intFunction("statx", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle FSTATFS = Libc.intFunction("fstatfs", JAVA_INT, ADDRESS);
    private static final MethodHandle PREADV2 =
            Libc.longFunction("preadv2", JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG, JAVA_INT);
    private static final MethodHandle SENDFILE =
            Libc.longFunction("sendfile", JAVA_INT, JAVA_INT, ADDRESS, JAVA_LONG);

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment state = Libc.callState(arena);
    private final MemorySegment path = arena.allocate(PATH_MAX);
    private final MemorySegment argument = arena.allocate(OPEN_HOW_BYTES, Long.BYTES);
    private final MemorySegment result = arena.allocate(RESULT_BYTES, Long.BYTES);

    /** The fields of statx(2) that a server needs. */
    public record Status(int mode, long sizeBytes, long modifiedSecond, long device) {
        private static final int S_IFMT = 0170000;

        public boolean isFile() {
            return (mode & S_IFMT) == 0100000;
        }

        public boolean isDirectory() {
            return (mode & S_IFMT) == 0040000;
        }

        /** Returns whether the owner may execute it. */
        public boolean isExecutable() {
            return (mode & 0100) != 0;
        }
    }

    /** Opens a file or directory for reading, and returns its descriptor. */
    public int open(String name) {
        try {
            return setPath(name)
                    ? checked((int) OPEN.invokeExact(state, path, OPEN_FLAGS))
                    : -SystemCallException.ENOENT;
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /**
     * Like {@link #open}, but fails with EAGAIN unless the kernel's cache resolves the whole path.
     * Fails with another error before Linux 5.12; see openat2(2).
     */
    public int openCached(String name) {
        if (!setPath(name)) {
            return -SystemCallException.ENOENT;
        }
        argument.setAtIndex(JAVA_LONG, 0, OPEN_FLAGS);
        argument.setAtIndex(JAVA_LONG, 1, 0);
        argument.setAtIndex(JAVA_LONG, 2, RESOLVE_CACHED);
        try {
            return checked(
                    (int)
                            SYSCALL.invokeExact(
                                    state,
                                    SYS_OPENAT2,
                                    (long) AT_FDCWD,
                                    path,
                                    argument,
                                    OPEN_HOW_BYTES));
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /** Returns false for a name that no file can have. */
    private boolean setPath(String name) {
        if (name.length() >= PATH_MAX || name.indexOf(0) >= 0) {
            return false;
        }
        byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
        MemorySegment.copy(bytes, 0, path, JAVA_BYTE, 0, bytes.length);
        path.set(JAVA_BYTE, bytes.length, (byte) 0);
        return true;
    }

    /** Returns the status of an open file, or null on failure. */
    public @Nullable Status status(int descriptor) {
        path.set(JAVA_BYTE, 0, (byte) 0);
        return statx(descriptor, AT_EMPTY_PATH);
    }

    /** Returns the status of a file, following symbolic links, or null on failure. */
    public @Nullable Status status(String name) {
        return setPath(name) ? statx(AT_FDCWD, 0) : null;
    }

    private @Nullable Status statx(int directory, int flags) {
        try {
            if ((int) STATX.invokeExact(state, directory, path, flags, STATX_BASIC_STATS, result)
                    < 0) {
                return null;
            }
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
        // stx_mode, stx_size, stx_mtime.tv_sec, and stx_dev_major with stx_dev_minor
        return new Status(
                Short.toUnsignedInt(result.get(JAVA_SHORT, 28)),
                result.get(JAVA_LONG, 40),
                Math.clamp(result.get(JAVA_LONG, 112), MIN_SECOND, MAX_SECOND),
                result.get(JAVA_LONG, 136));
    }

    /** Returns the magic number of an open file's file system (statfs(2)), or 0 on failure. */
    public int fileSystemType(int descriptor) {
        try {
            return (int) FSTATFS.invokeExact(state, descriptor, result) < 0
                    ? 0
                    : (int) result.get(JAVA_LONG, 0);
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /**
     * Reads into native memory, and returns the byte count.
     *
     * @param cachedOnly whether to fail with EAGAIN if the first byte is not in the page cache
     */
    public int read(int descriptor, long position, MemorySegment target, boolean cachedOnly) {
        argument.setAtIndex(JAVA_LONG, 0, target.address());
        argument.setAtIndex(JAVA_LONG, 1, target.byteSize());
        int flags = cachedOnly ? RWF_NOWAIT : 0;
        try {
            return checked(
                    (int)
                            (long)
                                    PREADV2.invokeExact(
                                            state, descriptor, argument, 1, position, flags));
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /** Returns whether a byte of a file is in the page cache. */
    public boolean isCached(int descriptor, long position) {
        return read(descriptor, position, result.asSlice(0, 1), true) == 1;
    }

    /** Sends part of a file to a socket with sendfile(2), and returns the byte count. */
    public int send(int descriptor, long position, int countBytes, int socket) {
        argument.set(JAVA_LONG, 0, position);
        try {
            return checked(
                    (int)
                            (long)
                                    SENDFILE.invokeExact(
                                            state,
                                            socket,
                                            descriptor,
                                            argument,
                                            (long) countBytes));
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /** Closes a descriptor that was only read, for which an error has no consequence. */
    public void close(int descriptor) {
        try {
            int _ = (int) CLOSE.invokeExact(state, descriptor);
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    private int checked(int returned) {
        return returned < 0 ? -Libc.errno(state) : returned;
    }
}
