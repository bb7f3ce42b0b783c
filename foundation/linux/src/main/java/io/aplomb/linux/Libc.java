package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.Optional;

/**
 * Factory and call wrappers for C library downcall handles, each of which captures errno in the
 * same call.
 *
 * <p>Handles are created on first use of their holder class, so a program that never spawns does
 * not link {@code posix_spawn}.
 */
final class Libc {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final SymbolLookup SYMBOLS = LINKER.defaultLookup();
    private static final Linker.Option CAPTURE_ERRNO = Linker.Option.captureCallState("errno");
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO =
            CALL_STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

    private Libc() {}

    /**
     * Links a function that returns an int and sets errno. The handle takes the call state as its
     * first argument.
     */
    static MethodHandle intFunction(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(JAVA_INT, arguments));
    }

    /** Like {@link #intFunction}, but returns empty if the C library lacks the function. */
    static Optional<MethodHandle> optionalIntFunction(String name, MemoryLayout... arguments) {
        return SYMBOLS.find(name).map(_ -> intFunction(name, arguments));
    }

    /**
     * Links a function that returns an int at once. The handle accepts segments of the heap, and
     * does not capture errno.
     */
    static MethodHandle briefFunction(String name, MemoryLayout... arguments) {
        return LINKER.downcallHandle(
                SYMBOLS.findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, arguments),
                Linker.Option.critical(true));
    }

    /** Links a function that returns a long (ssize_t) and sets errno. */
    static MethodHandle longFunction(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(JAVA_LONG, arguments));
    }

    /** Links a function that returns a pointer and sets errno. */
    static MethodHandle pointerFunction(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(ADDRESS, arguments));
    }

    /**
     * Links a variadic function such as {@code fcntl}, whose first {@code fixed} arguments are not
     * variadic.
     */
    static MethodHandle variadicIntFunction(String name, int fixed, MemoryLayout... arguments) {
        return LINKER.downcallHandle(
                SYMBOLS.findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, arguments),
                CAPTURE_ERRNO,
                Linker.Option.firstVariadicArg(fixed));
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return LINKER.downcallHandle(SYMBOLS.findOrThrow(name), descriptor, CAPTURE_ERRNO);
    }

    static MemorySegment callState(Arena arena) {
        return arena.allocate(CALL_STATE);
    }

    static int errno(MemorySegment callState) {
        return (int) ERRNO.get(callState, 0L);
    }

    /**
     * Returns the result of a C call, or throws an exception with its errno if the result is
     * negative.
     */
    static int check(String call, int result, MemorySegment callState) throws SystemCallException {
        if (result < 0) {
            throw new SystemCallException(call, errno(callState));
        }
        return result;
    }

    /** Invocation of a downcall handle; {@code state} receives errno. */
    interface IntCall {
        int invoke(Arena arena, MemorySegment state) throws Throwable;
    }

    /**
     * Runs a call in a temporary arena, retrying on EINTR.
     *
     * @param name the C function, for the error message
     */
    static int call(String name, IntCall call) throws SystemCallException {
        while (true) {
            try {
                return callOnce(name, call);
            } catch (SystemCallException e) {
                if (e.errno() != SystemCallException.EINTR) {
                    throw e;
                }
            }
        }
    }

    /** Runs a call in a temporary arena, treating EINTR like any other error. */
    static int callOnce(String name, IntCall call) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            return check(name, call.invoke(arena, state), state);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /**
     * Wraps a throwable from a downcall handle. Handles throw no checked exceptions, so this
     * indicates a bug in this module.
     */
    static AssertionError impossible(Throwable thrown) {
        return new AssertionError("a downcall handle threw", thrown);
    }
}
