package io.aplomb.linux.pcre;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.regex.PatternSyntaxException;

/**
 * The functions of libpcre2-8 (pcre2api(3)). Pointers to the library's objects are passed as {@code
 * long}, which the 64-bit calling conventions of Linux allow, so that a search allocates nothing.
 * Functions with the same number of arguments share a signature, because each signature takes
 * milliseconds to link.
 */
final class Pcre2 {
    static final int NO_MATCH = -1;
    static final long UNSET = -1;

    private static final int CASELESS = 0x8;
    private static final int USE_OFFSET_LIMIT = 0x00800000;
    private static final int ANCHORED = 0x80000000;
    private static final int JIT_COMPLETE = 1;
    private static final int INFO_ALL_OPTIONS = 0;
    private static final int INFO_JIT_SIZE = 10;
    private static final int INFO_SIZE = 22;
    private static final int MESSAGE_BYTES = 256;

    private static final FunctionDescriptor SHORT =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(SHORT);
    private static final MethodHandle CALL_LONG =
            Linker.nativeLinker()
                    .downcallHandle(
                            SHORT.appendArgumentLayouts(
                                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    private static final MemorySegment MATCH = function("match");
    private static final MemorySegment SET_MATCH_LIMIT = function("set_match_limit");
    private static final MemorySegment SET_OFFSET_LIMIT = function("set_offset_limit");

    private Pcre2() {}

    /** Compiles an expression, to machine code if possible. The caller must {@link #free} it. */
    static long compile(String regex, boolean ignoreCase) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pattern = arena.allocateFrom(regex, StandardCharsets.ISO_8859_1);
            MemorySegment error = arena.allocate(JAVA_INT);
            MemorySegment offset = arena.allocate(JAVA_LONG);
            long options = USE_OFFSET_LIMIT | (ignoreCase ? CASELESS : 0);
            long code =
                    call(
                            function("compile"),
                            pattern.address(),
                            pattern.byteSize() - 1,
                            options,
                            error.address(),
                            offset.address(),
                            0,
                            0);
            if (code == 0) {
                throw new PatternSyntaxException(
                        message(error.get(JAVA_INT, 0), arena),
                        regex,
                        (int) offset.get(JAVA_LONG, 0));
            }
            // If this fails, pcre2_match interprets the expression.
            call("jit_compile", code, JIT_COMPLETE, 0);
            return code;
        }
    }

    private static String message(int error, Arena arena) {
        MemorySegment buffer = arena.allocate(MESSAGE_BYTES);
        call("get_error_message", error, buffer.address(), MESSAGE_BYTES);
        return buffer.getString(0);
    }

    static void free(long code) {
        call("code_free", code, 0, 0);
    }

    /** Returns whether a match can start at one position only. */
    static boolean isAnchored(long code) {
        try (Arena arena = Arena.ofConfined()) {
            return (info(code, INFO_ALL_OPTIONS, arena).get(JAVA_INT, 0) & ANCHORED) != 0;
        }
    }

    static long sizeBytes(long code) {
        try (Arena arena = Arena.ofConfined()) {
            return info(code, INFO_SIZE, arena).get(JAVA_LONG, 0)
                    + info(code, INFO_JIT_SIZE, arena).get(JAVA_LONG, 0);
        }
    }

    private static MemorySegment info(long code, int what, Arena arena) {
        MemorySegment value = arena.allocate(ADDRESS);
        call("pattern_info", code, what, value.address());
        return value;
    }

    static void setMatchLimit(long context, long steps) {
        call(SET_MATCH_LIMIT, context, steps, 0);
    }

    static void setOffsetLimit(long context, long lastStart) {
        call(SET_OFFSET_LIMIT, context, lastStart, 0);
    }

    /** Returns the number of groups that are set, 0 if they did not all fit, or an error code. */
    static int match(long code, long subject, int length, int from, long data, long context) {
        return (int) call(MATCH, code, subject, length, from, 0, data, context);
    }

    /** Calls a function with up to three integer or pointer arguments. */
    static long call(String name, long first, long second, long third) {
        return call(function(name), first, second, third);
    }

    private static long call(MemorySegment function, long first, long second, long third) {
        try {
            return (long) CALL.invokeExact(function, first, second, third);
        } catch (Throwable thrown) {
            throw new AssertionError("a downcall handle threw", thrown);
        }
    }

    private static long call(
            MemorySegment function, long a, long b, long c, long d, long e, long f, long g) {
        try {
            return (long) CALL_LONG.invokeExact(function, a, b, c, d, e, f, g);
        } catch (Throwable thrown) {
            throw new AssertionError("a downcall handle threw", thrown);
        }
    }

    private static MemorySegment function(String name) {
        return Pcre2Engine.LIBRARY.orElseThrow().findOrThrow("pcre2_" + name + "_8");
    }
}
