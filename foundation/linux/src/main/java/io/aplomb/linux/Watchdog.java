package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;

/**
 * Watchdog device (hardware or the kernel's softdog) that resets the machine unless it is written
 * to within a timeout (Linux Documentation/watchdog/watchdog-api). Opening the device starts the
 * timer. Only {@link #disarm} stops it, and not even that if the driver has nowayout set.
 *
 * <p>Not thread-safe.
 */
public final class Watchdog implements Closeable {

    /** {@code _IOWR('W', 6, int)}. */
    private static final long WDIOC_SETTIMEOUT = 0xc004_5706L;

    /** {@code _IOR('W', 7, int)}. */
    private static final long WDIOC_GETTIMEOUT = 0x8004_5707L;

    private static final byte[] KEEP_ALIVE = {'.'};
    private static final byte[] MAGIC_CLOSE = {'V'};

    private static final MethodHandle IOCTL =
            Libc.variadicIntFunction("ioctl", 2, JAVA_INT, JAVA_LONG, ADDRESS);

    private final int fd;
    private final OptionalInt timeoutS;

    private Watchdog(int fd, OptionalInt timeoutS) {
        this.fd = fd;
        this.timeoutS = timeoutS;
    }

    /**
     * Opens the device, which starts its timer, and requests a timeout.
     *
     * @param path such as {@code /dev/watchdog0}
     * @param timeoutS the requested seconds; the device may use another value, see {@link
     *     #timeoutS}
     * @throws SystemCallException with ENOENT if there is no driver, or EBUSY if another program
     *     has the device open
     */
    public static Watchdog open(String path, int timeoutS) throws SystemCallException {
        int fd = Descriptors.openWrite(path);
        OptionalInt granted = ioctl(fd, WDIOC_SETTIMEOUT, timeoutS);
        return new Watchdog(fd, granted.isPresent() ? granted : ioctl(fd, WDIOC_GETTIMEOUT, 0));
    }

    private static OptionalInt ioctl(int fd, long request, int value) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment number = arena.allocateFrom(JAVA_INT, value);
            Libc.call("ioctl", (_, state) -> (int) IOCTL.invokeExact(state, fd, request, number));
            return OptionalInt.of(number.get(JAVA_INT, 0));
        } catch (SystemCallException unknown) {
            return OptionalInt.empty();
        }
    }

    /** Returns the timeout in seconds that the device reports, or empty if it reports none. */
    public OptionalInt timeoutS() {
        return timeoutS;
    }

    /** Restarts the timer. */
    public void feed() throws SystemCallException {
        Descriptors.write(fd, KEEP_ALIVE);
    }

    /**
     * Sends the magic close character, so that {@link #close} stops the timer if the driver allows
     * it.
     */
    public void disarm() throws SystemCallException {
        Descriptors.write(fd, MAGIC_CLOSE);
    }

    /** Closes the device. The timer keeps running unless {@link #disarm} was called. */
    @Override
    public void close() {
        Descriptors.release(fd);
    }
}
