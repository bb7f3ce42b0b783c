package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Operations on an ext4 file system (Linux, include/uapi/linux/ext4.h). Thread-safe. */
public final class Ext4 {
    /** {@code _IOR('X', 125, __u32)}. */
    private static final long EXT4_IOC_SHUTDOWN = 0x8004_587dL;

    private static final int EXT4_GOING_FLAGS_NOLOGFLUSH = 2;

    private static final MethodHandle IOCTL =
            Libc.variadicIntFunction("ioctl", 2, JAVA_INT, JAVA_LONG, ADDRESS);

    private Ext4() {}

    /**
     * Stops the file system that contains a directory, without writing its cached data or its
     * journal. All access fails until it is mounted again.
     *
     * @throws SystemCallException with EPERM if CAP_SYS_ADMIN is missing
     */
    public static void shutDownWithoutFlush(Path directory) throws SystemCallException {
        int fd = Descriptors.openRead(directory.toString());
        try {
            Libc.call(
                    "ioctl",
                    (arena, state) -> {
                        MemorySegment flags =
                                arena.allocateFrom(JAVA_INT, EXT4_GOING_FLAGS_NOLOGFLUSH);
                        return (int) IOCTL.invokeExact(state, fd, EXT4_IOC_SHUTDOWN, flags);
                    });
        } finally {
            Descriptors.release(fd);
        }
    }
}
