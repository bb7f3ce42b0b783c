package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Tests of the disk that holds a directory. They block while that disk hangs. Thread-safe. */
public final class Disks {
    private static final int O_WRONLY = 1;
    private static final int O_DIRECTORY =
            System.getProperty("os.arch").matches("aarch64|ppc64.*") ? 040000 : 0200000;
    private static final int O_TMPFILE = 020000000 | O_DIRECTORY;
    private static final int EIO = 5;
    private static final int EROFS = 30;

    /** The index of the completed writes (Linux, Documentation/block/stat.rst). */
    private static final int WRITES_FIELD = 4;

    private static final MethodHandle FSYNC = Libc.intFunction("fsync", JAVA_INT);

    private Disks() {}

    /**
     * Returns whether the file system is read-only or reports I/O errors. Any other failure, such
     * as a full disk or a missing directory, gives false.
     *
     * <p>The test creates a file without a name (O_TMPFILE, open(2)), so it changes no entry of the
     * directory. The mount options would not suffice: after an error, ext4 can refuse writes while
     * they still say {@code rw}.
     *
     * @param sync whether to wait for the device too
     */
    public static boolean refusesWrites(Path directory, boolean sync) {
        try {
            int fd = Descriptors.open(directory.toString(), O_TMPFILE | O_WRONLY);
            try {
                if (sync) {
                    Libc.call("fsync", (_, state) -> (int) FSYNC.invokeExact(state, fd));
                }
            } finally {
                Descriptors.release(fd);
            }
            return false;
        } catch (SystemCallException failed) {
            return failed.errno() == EROFS || failed.errno() == EIO;
        }
    }

    /**
     * Returns the number of reads and writes that a block device has completed. It does not block.
     *
     * @param device the device number, as {@code MAJOR:MINOR}
     * @return empty if there is no such device, as for ZFS, or if it keeps no statistics
     */
    public static OptionalLong completedRequests(String device) {
        try {
            Path directory = Path.of("/sys/dev/block", device);
            String[] fields = Files.readString(directory.resolve("stat")).strip().split(" +", -1);
            long count = Long.parseLong(fields[0]) + Long.parseLong(fields[WRITES_FIELD]);
            return count == 0 ? OptionalLong.empty() : OptionalLong.of(count);
        } catch (IOException _) {
            return OptionalLong.empty();
        }
    }
}
