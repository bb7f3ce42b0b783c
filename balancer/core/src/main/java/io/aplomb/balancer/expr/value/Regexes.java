package io.aplomb.balancer.expr.value;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PCRE-compatible regular expressions on top of java.util.regex. See {@link PcreSyntax}. */
public final class Regexes {

    private static final Pattern LEADING_WILDCARD =
            Pattern.compile("(\\.\\*|\\(\\.\\*\\))(?![?*+{])");
    private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9k]");

    /** Matches at the start of the search or of a line. */
    private static final String ANCHOR = "(?:\\G|(?<=\\n))";

    private static final ThreadLocal<Consumer<String>> LIMIT_LISTENER =
            ThreadLocal.withInitial(() -> _ -> {});

    private Regexes() {}

    /**
     * Sets the listener that receives the expression whenever a search on the calling thread
     * reaches the match limit.
     */
    public static void onLimit(Consumer<String> listener) {
        LIMIT_LISTENER.set(listener);
    }

    /**
     * Compiles an expression for searching byte strings (ISO-8859-1).
     *
     * @throws PatternSyntaxException if the expression is invalid; the message is meant for the
     *     operator
     */
    public static Pattern compile(String regex, boolean ignoreCase) {
        int flags = Pattern.UNIX_LINES | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        String translated = PcreSyntax.translate(regex);
        Pattern plain = Pattern.compile(translated, flags);
        // As in PCRE: if a leading ".*" fails at the start of a line, it fails at every later
        // position.
        boolean anchored =
                LEADING_WILDCARD.matcher(translated).lookingAt()
                        && !BACK_REFERENCE.matcher(translated).find();
        return anchored ? Pattern.compile(ANCHOR + translated, flags) : plain;
    }

    /**
     * Returns the first match in untrusted text, or null if there is none. As in HAProxy, a search
     * that exceeds the backtracking limit counts as no match.
     */
    public static @Nullable Matcher search(Pattern pattern, String text) {
        return searchNext(pattern.matcher(new MeteredText(text)));
    }

    /**
     * Continues a {@link #search} under the same limit. Returns null if there is no further match.
     */
    public static @Nullable Matcher searchNext(Matcher matcher) {
        try {
            return matcher.find() ? matcher : null;
        } catch (MeteredText.ExhaustedException _) {
            LIMIT_LISTENER.get().accept(matcher.pattern().pattern().replace(ANCHOR, ""));
            return null;
        }
    }
}
