package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.BitSet;
import java.util.Set;

/** CPU affinity of the calling thread (sched_setaffinity(2)). */
public final class Affinity {

    /** {@code sizeof(cpu_set_t)}. */
    private static final long SET_BYTES = 128;

    private static final int CALLING_THREAD = 0;
    private static final MethodHandle GET =
            Libc.intFunction("sched_getaffinity", JAVA_INT, JAVA_LONG, ADDRESS);
    private static final MethodHandle SET =
            Libc.intFunction("sched_setaffinity", JAVA_INT, JAVA_LONG, ADDRESS);

    private Affinity() {}

    /** Returns the CPUs on which the calling platform thread may run. */
    public static Set<Integer> get() throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mask = arena.allocate(SET_BYTES, Long.BYTES);
            Libc.call(
                    "sched_getaffinity",
                    (_, state) -> (int) GET.invokeExact(state, CALLING_THREAD, SET_BYTES, mask));
            return Set.copyOf(BitSet.valueOf(mask.toArray(JAVA_LONG)).stream().boxed().toList());
        }
    }

    /**
     * Binds the calling platform thread to the CPUs.
     *
     * @throws SystemCallException with EINVAL if none of them is permitted
     */
    public static void set(Set<Integer> processors) throws SystemCallException {
        BitSet bits = new BitSet();
        processors.forEach(bits::set);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mask = arena.allocateFrom(JAVA_LONG, bits.toLongArray());
            Libc.call(
                    "sched_setaffinity",
                    (_, state) ->
                            (int) SET.invokeExact(state, CALLING_THREAD, mask.byteSize(), mask));
        }
    }
}
