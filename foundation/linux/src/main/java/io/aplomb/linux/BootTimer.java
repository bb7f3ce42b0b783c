package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Timer based on CLOCK_BOOTTIME, which keeps running during suspend (timerfd_create(2)). A deadline
 * that passes during suspend expires immediately on resume, whereas a wait based on {@link
 * System#nanoTime} would still run for its remaining time.
 *
 * <p>Not thread-safe, except for {@link #nowNs}.
 */
public final class BootTimer implements Closeable {

    private static final int CLOCK_BOOTTIME = 7;
    private static final int TFD_TIMER_ABSTIME = 1;
    private static final int TFD_NONBLOCK = 0x800;
    private static final int TFD_CLOEXEC = 0x80000;
    private static final long NS_PER_S = 1_000_000_000;
    private static final int EXPIRATIONS_BYTES = 8;

    private static final MethodHandle CLOCK_GETTIME =
            Libc.briefFunction("clock_gettime", JAVA_INT, ADDRESS);
    private static final MethodHandle TIMERFD_CREATE =
            Libc.intFunction("timerfd_create", JAVA_INT, JAVA_INT);
    private static final MethodHandle TIMERFD_SETTIME =
            Libc.intFunction("timerfd_settime", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

    private final int fd;
    private long deadlineNs = Long.MAX_VALUE;

    private BootTimer(int fd) {
        this.fd = fd;
    }

    /** Creates a disarmed timer. */
    public static BootTimer open() throws SystemCallException {
        return new BootTimer(
                Libc.call(
                        "timerfd_create",
                        (_, state) ->
                                (int)
                                        TIMERFD_CREATE.invokeExact(
                                                state,
                                                CLOCK_BOOTTIME,
                                                TFD_NONBLOCK | TFD_CLOEXEC)));
    }

    /** Returns the nanoseconds since boot, including suspended time. Thread-safe. */
    public static long nowNs() throws SystemCallException {
        long[] time = new long[2];
        int result;
        try {
            result = (int) CLOCK_GETTIME.invokeExact(CLOCK_BOOTTIME, MemorySegment.ofArray(time));
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
        if (result < 0) {
            throw new SystemCallException("clock_gettime", SystemCallException.EINVAL);
        }
        return time[0] * NS_PER_S + time[1];
    }

    /** Returns the descriptor for {@link Poller}. It becomes readable when the timer expires. */
    public int fd() {
        return fd;
    }

    /**
     * Arms the timer, replacing the previous deadline.
     *
     * @param atNs deadline on the {@link #nowNs} clock; a past deadline expires immediately and
     *     {@link Long#MAX_VALUE} disarms the timer
     */
    public void set(long atNs) throws SystemCallException {
        if (atNs == deadlineNs) {
            return;
        }
        deadlineNs = atNs;
        // A value of zero would disarm the timer, so the earliest deadline is 1 ns after boot.
        long due = atNs == Long.MAX_VALUE ? 0 : Math.max(1, atNs);
        Libc.call(
                "timerfd_settime",
                (arena, state) -> {
                    MemorySegment value = arena.allocate(JAVA_LONG, 4);
                    value.setAtIndex(JAVA_LONG, 2, due / NS_PER_S);
                    value.setAtIndex(JAVA_LONG, 3, due % NS_PER_S);
                    return (int)
                            TIMERFD_SETTIME.invokeExact(
                                    state, fd, TFD_TIMER_ABSTIME, value, MemorySegment.NULL);
                });
    }

    /** Consumes the expiration and leaves the timer disarmed. */
    public void acknowledge() throws SystemCallException {
        deadlineNs = Long.MAX_VALUE;
        Descriptors.read(fd, EXPIRATIONS_BYTES);
    }

    @Override
    public void close() {
        Descriptors.release(fd);
    }
}
