package io.aplomb.balancer.expr.value;

import io.aplomb.base.regex.RegexEngine;
import io.aplomb.base.regex.RegexEngine.Effort;
import io.aplomb.base.regex.RegexEngine.LimitException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression for untrusted byte strings (ISO-8859-1). Thread-safe.
 *
 * <p>PCRE2 searches first, with little effort. If that does not decide, RE2/J gives the answer in
 * linear time, so crafted input neither stalls the thread nor evades the expression. Only if RE2/J
 * cannot stand in does PCRE2 search again, up to its final limit. Without PCRE2, RE2/J does all.
 */
public final class CompiledRegex {
    /** Syntax that both engines accept, but that can mean different things. */
    private static final Pattern DIFFERENT_IN_RE2 =
            Pattern.compile(
                    "[^\\x00-\\x7f]|\\\\[vpP2-9]|\\\\x[^0-7]|\\[:[<>]:]|\\{,|\\[:\\^|\\[:(upper|lower)");

    private static final char VERTICAL_TAB = 0x0b;

    private final String source;
    private final boolean ignoreCase;
    private final boolean failsRequest;
    private final RegexEngine.@Nullable Program pcre;

    /** Compiled when it is first needed; empty if RE2/J cannot run the expression. */
    private volatile Linear linear;

    private record Linear(boolean compiled, Optional<Re2Program> program) {
        static final Linear PENDING = new Linear(false, Optional.empty());
    }

    /**
     * @param engine null if PCRE2 is missing
     * @param failsRequest see {@link Regexes#failingRequests}
     */
    CompiledRegex(
            String source, boolean ignoreCase, boolean failsRequest, @Nullable RegexEngine engine) {
        this.source = source;
        this.ignoreCase = ignoreCase;
        this.failsRequest = failsRequest;
        this.pcre = engine == null ? null : engine.compile(source, ignoreCase);
        this.linear =
                engine == null
                        ? new Linear(true, Optional.of(new Re2Program(source, ignoreCase)))
                        : Linear.PENDING;
    }

    /** Returns the expression as it was written. */
    public String pattern() {
        return source;
    }

    /**
     * Returns the first match, or null if there is none.
     *
     * @throws LimitException if the search is abandoned; {@link Regexes#onLimit} has been notified
     */
    public @Nullable RegexMatch find(String text) throws LimitException {
        return find(text, 0);
    }

    @Nullable RegexMatch find(String text, int from) throws LimitException {
        int[] offsets =
                pcre == null ? linear().orElseThrow().search(text, from) : search(pcre, text, from);
        return offsets == null ? null : new RegexMatch(this, text, offsets);
    }

    private int @Nullable [] search(RegexEngine.Program program, String text, int from)
            throws LimitException {
        try {
            return program.search(text, from, Effort.LOW);
        } catch (LimitException _) {
            if (linear().isPresent() && enginesAgreeOn(text)) {
                return linear().orElseThrow().search(text, from);
            }
        }
        try {
            return program.search(text, from, Effort.HIGH);
        } catch (LimitException reached) {
            Regexes.reportLimit(source);
            throw reached;
        }
    }

    /** In PCRE only, {@code $} matches before a final line feed, and {@code \s} a vertical tab. */
    private boolean enginesAgreeOn(String text) {
        return !(text.endsWith("\n") && (source.contains("$") || source.contains("^")))
                && !(text.indexOf(VERTICAL_TAB) >= 0
                        && (source.contains("\\s") || source.contains("\\S")));
    }

    private Optional<Re2Program> linear() {
        Linear known = linear;
        if (!known.compiled()) {
            known = new Linear(true, compileLinear());
            linear = known;
        }
        return known.program();
    }

    private Optional<Re2Program> compileLinear() {
        try {
            return DIFFERENT_IN_RE2.matcher(source).find()
                    ? Optional.empty()
                    : Optional.of(new Re2Program(source, ignoreCase));
        } catch (PatternSyntaxException needsPcre) {
            return Optional.empty();
        }
    }

    boolean failsRequest() {
        return failsRequest;
    }

    @Override
    public String toString() {
        return source;
    }
}
