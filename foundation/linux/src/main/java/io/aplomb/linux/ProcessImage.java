package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;

/** Replacement of the running process image (execve(2)). */
public final class ProcessImage {
    private static final int SIG_SETMASK = 2;

    /** {@code sigset_t} of glibc and musl. */
    private static final int SIGNAL_SET_BYTES = 128;

    private static final MethodHandle EXECVP = Libc.intFunction("execvp", ADDRESS, ADDRESS);
    private static final MethodHandle SIGPROCMASK =
            Libc.intFunction("sigprocmask", JAVA_INT, ADDRESS, ADDRESS);

    private ProcessImage() {}

    /**
     * Replaces this process with another program, which keeps the PID, the terminal and the
     * descriptors. Does not return on success.
     *
     * @param command the program, which is searched in PATH, and its arguments
     * @return the error, such as ENOENT if the program does not exist
     */
    public static SystemCallException replace(List<String> command) {
        try {
            // The JVM blocks signals in its threads that the new program needs to receive.
            Libc.call(
                    "sigprocmask",
                    (arena, state) ->
                            (int)
                                    SIGPROCMASK.invokeExact(
                                            state,
                                            SIG_SETMASK,
                                            arena.allocate(SIGNAL_SET_BYTES, 8),
                                            MemorySegment.NULL));
            Libc.call(
                    command.getFirst(),
                    (arena, state) ->
                            (int)
                                    EXECVP.invokeExact(
                                            state,
                                            arena.allocateFrom(command.getFirst()),
                                            vector(arena, command)));
            throw new AssertionError("execvp returned without an error");
        } catch (SystemCallException e) {
            return e;
        }
    }

    private static MemorySegment vector(Arena arena, List<String> arguments) {
        MemorySegment vector = arena.allocate(ADDRESS, arguments.size() + 1L);
        for (int i = 0; i < arguments.size(); i++) {
            vector.setAtIndex(ADDRESS, i, arena.allocateFrom(arguments.get(i)));
        }
        return vector;
    }
}
