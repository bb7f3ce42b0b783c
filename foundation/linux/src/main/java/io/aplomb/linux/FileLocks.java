package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** The query of a file's locks (fcntl(2)), which takes none itself. Thread-safe. */
public final class FileLocks {
    private static final int F_GETLK = 5;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;

    /** The size of {@code struct flock}. It begins with the type, and zeros mean the whole file. */
    private static final int FLOCK_BYTES = 32;

    private static final MethodHandle FCNTL =
            Libc.variadicIntFunction("fcntl", 2, JAVA_INT, JAVA_INT, ADDRESS);

    private FileLocks() {}

    /**
     * Returns whether another process has locked a part of a regular file. Whether a lock of
     * flock(2) counts depends on the file system.
     */
    public static boolean isLocked(String path) throws SystemCallException {
        int fd = Descriptors.openRead(path);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment lock = arena.allocate(FLOCK_BYTES, Long.BYTES);
            lock.set(JAVA_SHORT, 0, F_WRLCK);
            Libc.call("fcntl", (_, state) -> (int) FCNTL.invokeExact(state, fd, F_GETLK, lock));
            return lock.get(JAVA_SHORT, 0) != F_UNLCK;
        } finally {
            Descriptors.release(fd);
        }
    }
}
