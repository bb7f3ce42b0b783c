package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Synchronization status of the kernel clock (adjtimex(2)). */
public final class KernelClock {
    /** {@code struct timex} of 64-bit Linux. */
    private static final int TIMEX_BYTES = 208;

    /**
     * Offset of {@code status}, which follows {@code modes}, {@code offset}, {@code freq}, {@code
     * maxerror} and {@code esterror}.
     */
    private static final int STATUS_OFFSET = 40;

    private static final int STA_UNSYNC = 0x0040;

    private static final MethodHandle ADJTIMEX = Libc.intFunction("adjtimex", ADDRESS);

    private KernelClock() {}

    /**
     * Returns whether a time daemon has recently synchronized the clock. Requires no privileges.
     */
    public static boolean isSynchronised() throws SystemCallException {
        int status =
                Libc.call(
                        "adjtimex",
                        (arena, state) -> {
                            // With modes set to 0 the call only reads.
                            MemorySegment timex = arena.allocate(TIMEX_BYTES, Long.BYTES);
                            int result = (int) ADJTIMEX.invokeExact(state, timex);
                            return result < 0 ? result : timex.get(JAVA_INT, STATUS_OFFSET);
                        });
        return (status & STA_UNSYNC) == 0;
    }
}
