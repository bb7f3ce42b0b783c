package io.aplomb.balancer.expr.value;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** PCRE as HAProxy's users write it, on java.util.regex: see {@link PcreSyntax}. */
public final class Regexes {

    private static final Pattern LEADING_WILDCARD =
            Pattern.compile("(\\.\\*|\\(\\.\\*\\))(?![?*+{])");
    private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9k]");

    /** Where the search begins, or a line. */
    private static final String ANCHOR = "(?:\\G|(?<=\\n))";

    private static final ThreadLocal<Consumer<String>> WITNESS =
            ThreadLocal.withInitial(() -> _ -> {});

    private Regexes() {}

    /** Who is told the expression whenever a search on the calling thread reaches its limit. */
    public static void onLimit(Consumer<String> witness) {
        WITNESS.set(witness);
    }

    /**
     * Compiles it, to search octets as ISO-8859-1 text.
     *
     * @throws PatternSyntaxException when it is not one, with a message for the user
     */
    public static Pattern compile(String regex, boolean ignoreCase) {
        int flags = Pattern.UNIX_LINES | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        String translated = PcreSyntax.translate(regex);
        Pattern plain = Pattern.compile(translated, flags);
        // As in PCRE: what ".*" does not find from the start of a line it finds from no later
        // place.
        boolean anchored =
                LEADING_WILDCARD.matcher(translated).lookingAt()
                        && !BACK_REFERENCE.matcher(translated).find();
        return anchored ? Pattern.compile(ANCHOR + translated, flags) : plain;
    }

    /**
     * The first match in a text that a client chose; null for none. As in HAProxy, a search that
     * backtracks beyond a limit has found none.
     */
    public static @Nullable Matcher search(Pattern pattern, String text) {
        return searchOn(pattern.matcher(new MeteredText(text)));
    }

    /** The match after that of {@link #search}, within the same limit; null for none. */
    public static @Nullable Matcher searchOn(Matcher matcher) {
        try {
            return matcher.find() ? matcher : null;
        } catch (MeteredText.ExhaustedException _) {
            WITNESS.get().accept(matcher.pattern().pattern().replace(ANCHOR, ""));
            return null;
        }
    }
}
