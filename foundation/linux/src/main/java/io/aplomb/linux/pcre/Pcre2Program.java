package io.aplomb.linux.pcre;

import io.aplomb.base.regex.RegexEngine;
import io.aplomb.base.regex.RegexEngine.Effort;
import io.aplomb.base.regex.RegexEngine.LimitException;
import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A compiled PCRE2 expression. Thread-safe.
 *
 * <p>PCRE2's match limit does not bound the time of a search. It applies to each starting position
 * anew, and one step can scan the whole text: under the default limit, an expression with three
 * wildcards runs for more than half a minute on 14 kB. The limit is therefore divided by the length
 * of the text, and the starting positions of a long text are tried in slices, with a deadline
 * between them.
 */
final class Pcre2Program implements RegexEngine.Program {
    /** PCRE2's default match limit. */
    private static final long MAX_STEPS = 10_000_000;

    /** Enough for an expression that does not backtrack. */
    private static final long MIN_STEPS = 32;

    /**
     * The limits for one {@link Effort}.
     *
     * @param work steps times text length, for one starting position
     * @param slice the number of starting positions between two readings of the clock
     */
    private record Limits(long work, int slice, long timeoutNs) {}

    private static final Limits LOW = new Limits(500_000, 128, TimeUnit.MILLISECONDS.toNanos(2));
    private static final Limits HIGH =
            new Limits(400_000_000, 1, TimeUnit.MILLISECONDS.toNanos(250));

    private final long code;
    private final boolean sliceable;

    Pcre2Program(long code, String regex) {
        this.code = code;
        // \G and backtracking verbs depend on where a call starts.
        this.sliceable = !Pcre2.isAnchored(code) && !regex.contains("\\G") && !regex.contains("(*");
    }

    @Override
    public int @Nullable [] search(String text, int from, Effort effort) throws LimitException {
        Limits limits = effort == Effort.LOW ? LOW : HIGH;
        int left = text.length() - from;
        long steps = Math.clamp(limits.work() / (left + 1), MIN_STEPS, MAX_STEPS);
        MatchState state = MatchState.acquire();
        try {
            state.prepare(text, steps);
            int result =
                    sliceable && left > limits.slice()
                            ? inSlices(state, text.length(), from, limits)
                            : state.match(code, from, Pcre2.UNSET);
            if (result < Pcre2.NO_MATCH) {
                throw new LimitException();
            }
            return result == Pcre2.NO_MATCH ? null : state.offsets(result);
        } finally {
            state.release();
            Reference.reachabilityFence(this);
        }
    }

    /** The longest slice is not counted, so that one pause of the process ends no search. */
    private int inSlices(MatchState state, int length, int from, Limits limits)
            throws LimitException {
        long startNs = System.nanoTime();
        long previousNs = startNs;
        long longestNs = 0;
        for (int first = from; first <= length; first += limits.slice()) {
            int result = state.match(code, first, first + limits.slice() - 1L);
            if (result != Pcre2.NO_MATCH) {
                return result;
            }
            long nowNs = System.nanoTime();
            longestNs = Math.max(longestNs, nowNs - previousNs);
            previousNs = nowNs;
            if (nowNs - startNs - longestNs > limits.timeoutNs()) {
                throw new LimitException();
            }
        }
        return Pcre2.NO_MATCH;
    }
}
