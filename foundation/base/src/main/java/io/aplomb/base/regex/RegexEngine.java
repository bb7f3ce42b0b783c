package io.aplomb.base.regex;

import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A backtracking engine for PCRE syntax, found as a service. Expressions and texts are byte strings
 * (ISO-8859-1). Thread-safe.
 */
public interface RegexEngine {
    /** The number of groups whose offsets a search returns, including the whole match. */
    int GROUPS = 10;

    /** Returns whether the engine can be used on this machine. */
    boolean isAvailable();

    /**
     * Compiles an expression. Its resources are released when the result becomes unreachable.
     *
     * @throws PatternSyntaxException if the expression is invalid
     */
    Program compile(String regex, boolean ignoreCase);

    /** A compiled expression. Thread-safe. */
    interface Program {
        /**
         * Finds the first match that starts at or after an offset.
         *
         * @return the start and end of at most {@link #GROUPS} groups, with -1 for one that did not
         *     match; null if there is no match
         * @throws LimitException if the search needs more than the effort allows
         */
        int @Nullable [] search(String text, int from, Effort effort) throws LimitException;
    }

    /** The amount of work that a search may do. */
    enum Effort {
        /** Milliseconds; enough for ordinary input. */
        LOW,
        /** Some tenths of a second. */
        HIGH
    }

    /** Signals that a search was abandoned, so that it is unknown whether the text matches. */
    final class LimitException extends Exception {
        private static final long serialVersionUID = 1L;

        public LimitException() {
            super(null, null, false, false);
        }
    }
}
