package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Resource limits of a process (getrlimit(2)). */
public enum ResourceLimit {
    FILE_BYTES(1),
    CORE_BYTES(4),
    DESCRIPTORS(7);

    /** {@code RLIM_INFINITY}. The descriptor limit is never infinite. */
    public static final long UNLIMITED = -1;

    private static final MethodHandle GET = Libc.intFunction("getrlimit", JAVA_INT, ADDRESS);
    private static final MethodHandle SET = Libc.intFunction("setrlimit", JAVA_INT, ADDRESS);

    private final int number;

    ResourceLimit(int number) {
        this.number = number;
    }

    /** Returns the hard limit, up to which the process may raise the limit without privileges. */
    public long hard() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment both = arena.allocate(JAVA_LONG, 2);
            Libc.call("getrlimit", (_, state) -> (int) GET.invokeExact(state, number, both));
            return both.getAtIndex(JAVA_LONG, 1);
        } catch (SystemCallException e) {
            throw Libc.impossible(e);
        }
    }

    /**
     * Sets the soft limit. Raises the hard limit if necessary, but never lowers it.
     *
     * @throws SystemCallException with EPERM if raising the hard limit is not permitted
     */
    public void set(long limit) throws SystemCallException {
        long hard = Long.compareUnsigned(limit, hard()) > 0 ? limit : hard();
        Libc.call(
                "setrlimit",
                (arena, state) ->
                        (int)
                                SET.invokeExact(
                                        state, number, arena.allocateFrom(JAVA_LONG, limit, hard)));
    }

    /** Sets the soft limit of another process, but not above its hard limit (prlimit(2)). */
    public void setFor(int pid, long limit) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment both = arena.allocate(JAVA_LONG, 2);
            prlimit(pid, MemorySegment.NULL, both);
            long hard = both.getAtIndex(JAVA_LONG, 1);
            both.setAtIndex(JAVA_LONG, 0, Long.compareUnsigned(limit, hard) > 0 ? hard : limit);
            prlimit(pid, both, MemorySegment.NULL);
        }
    }

    private void prlimit(int pid, MemorySegment next, MemorySegment former)
            throws SystemCallException {
        Libc.call(
                "prlimit",
                (_, state) -> (int) Others.PRLIMIT.invokeExact(state, pid, number, next, former));
    }

    /** Lazy holder, since most processes change only their own limits. */
    private static final class Others {
        static final MethodHandle PRLIMIT =
                Libc.intFunction("prlimit", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    }
}
