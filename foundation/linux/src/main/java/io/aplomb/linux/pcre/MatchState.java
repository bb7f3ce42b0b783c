package io.aplomb.linux.pcre;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.aplomb.base.regex.RegexEngine;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The native memory that a search writes to: match data, match context, JIT stack and a copy of the
 * text. Each platform thread has its own, which is freed after the thread ends. Virtual threads
 * borrow from a pool, which stays as small as the number of carriers because a search never blocks.
 */
final class MatchState {
    private static final long MIN_STACK_BYTES = 32 << 10;

    /** Enough for a repeated group over the largest request head. Pages are mapped on demand. */
    private static final long MAX_STACK_BYTES = 1 << 20;

    /** The interpreter's counterpart of the stack, in KiB. */
    private static final long MAX_HEAP_KIB = 8 << 10;

    private static final int MIN_TEXT_BYTES = 1 << 10;

    private static final ThreadLocal<MatchState> OWN = ThreadLocal.withInitial(MatchState::new);
    private static final Queue<MatchState> POOL = new ConcurrentLinkedQueue<>();

    private final long data;
    private final long context;
    private final MemorySegment offsets;
    private MemorySegment subject = Arena.ofAuto().allocate(MIN_TEXT_BYTES);

    /** The content of {@link #subject}. Consecutive searches often have the same text. */
    private String text = "";

    private long lastStart = Pcre2.UNSET;

    private MatchState() {
        data = allocated(Pcre2.call("match_data_create", RegexEngine.GROUPS, 0, 0));
        context = allocated(Pcre2.call("match_context_create", 0, 0, 0));
        // Null if the library has no JIT compiler.
        long stack = Pcre2.call("jit_stack_create", MIN_STACK_BYTES, MAX_STACK_BYTES, 0);
        Pcre2.call("jit_stack_assign", context, 0, stack);
        Pcre2.call("set_heap_limit", context, MAX_HEAP_KIB, 0);
        offsets =
                MemorySegment.ofAddress(Pcre2.call("get_ovector_pointer", data, 0, 0))
                        .reinterpret(2L * RegexEngine.GROUPS * Long.BYTES);
        Pcre2Engine.Cleanup.CLEANER.register(this, freeing(data, context, stack));
    }

    private static long allocated(long pointer) {
        if (pointer == 0) {
            throw new OutOfMemoryError("PCRE2 cannot allocate its match state");
        }
        return pointer;
    }

    private static Runnable freeing(long data, long context, long stack) {
        return () -> {
            Pcre2.call("match_data_free", data, 0, 0);
            Pcre2.call("match_context_free", context, 0, 0);
            Pcre2.call("jit_stack_free", stack, 0, 0);
        };
    }

    /** Returns a state for the calling thread's use until {@link #release}. */
    static MatchState acquire() {
        if (!Thread.currentThread().isVirtual()) {
            return OWN.get();
        }
        MatchState pooled = POOL.poll();
        return pooled == null ? new MatchState() : pooled;
    }

    void release() {
        if (Thread.currentThread().isVirtual()) {
            POOL.add(this);
        }
    }

    /** Sets the text, and the match limit for each starting position. */
    void prepare(String next, long steps) {
        if (!next.equals(text)) {
            byte[] bytes = next.getBytes(StandardCharsets.ISO_8859_1);
            if (bytes.length > subject.byteSize()) {
                subject = Arena.ofAuto().allocate(2L * bytes.length);
            }
            MemorySegment.copy(bytes, 0, subject, JAVA_BYTE, 0, bytes.length);
            // A surrogate pair, which no byte string has, becomes one byte.
            text =
                    bytes.length == next.length()
                            ? next
                            : new String(bytes, StandardCharsets.ISO_8859_1);
        }
        Pcre2.setMatchLimit(context, steps);
    }

    /**
     * Tries the starting positions from the first to the last, which may be {@link Pcre2#UNSET}.
     */
    int match(long code, int first, long last) {
        if (last != lastStart) {
            Pcre2.setOffsetLimit(context, last);
            lastStart = last;
        }
        return Pcre2.match(code, subject.address(), text.length(), first, data, context);
    }

    /** Returns the offsets of the groups, given the result of a successful {@link #match}. */
    int[] offsets(int result) {
        int[] copy = new int[2 * (result == 0 ? RegexEngine.GROUPS : result)];
        for (int i = 0; i < copy.length; i++) {
            copy[i] = (int) offsets.getAtIndex(JAVA_LONG, i);
        }
        return copy;
    }
}
