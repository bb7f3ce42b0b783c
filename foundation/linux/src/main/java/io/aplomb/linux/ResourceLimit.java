package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Limits of this process (getrlimit(2)). */
public enum ResourceLimit {
    FILE_BYTES(1),
    CORE_BYTES(4),
    DESCRIPTORS(7);

    /** {@code RLIM_INFINITY}; descriptors always have a limit. */
    public static final long UNLIMITED = -1;

    private static final MethodHandle GET = Libc.intFunction("getrlimit", JAVA_INT, ADDRESS);
    private static final MethodHandle SET = Libc.intFunction("setrlimit", JAVA_INT, ADDRESS);

    private final int number;

    ResourceLimit(int number) {
        this.number = number;
    }

    /** What the process may raise it to without privileges. */
    public long hard() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment both = arena.allocate(JAVA_LONG, 2);
            int _ =
                    Libc.call(
                            "getrlimit", (_, state) -> (int) GET.invokeExact(state, number, both));
            return both.getAtIndex(JAVA_LONG, 1);
        } catch (SystemCallException refused) {
            throw Libc.impossible(refused);
        }
    }

    /**
     * Puts a limit in force; the hard one is raised where it has to be, and never lowered.
     *
     * @throws SystemCallException EPERM when raising it is not allowed
     */
    public void set(long limit) throws SystemCallException {
        long hard = Long.compareUnsigned(limit, hard()) > 0 ? limit : hard();
        int _ =
                Libc.call(
                        "setrlimit",
                        (arena, state) ->
                                (int)
                                        SET.invokeExact(
                                                state,
                                                number,
                                                arena.allocateFrom(JAVA_LONG, limit, hard)));
    }
}
