package io.aplomb.sample;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * PCRE as HAProxy's users write it, on java.util.regex. Rewritten on the way: POSIX classes {@code
 * [[:alpha:]]}, a {@code [} or a leading {@code ]} inside a class, {@code &&} inside a class, a
 * brace that is no repetition, {@code (?P<name>}, underscores in such names, {@code (?#comment)}.
 * Not there: recursion {@code (?R)}, {@code \K}, callouts, conditionals; they are refused when the
 * configuration is read.
 */
public final class Regexes {

    private static final Pattern COMMENT = Pattern.compile("\\(\\?#[^)]*\\)");
    private static final Pattern GROUP_NAME = Pattern.compile("\\(\\?P?<(\\w+)>");

    private static final Pattern LEADING_WILDCARD =
            Pattern.compile("(\\.\\*|\\(\\.\\*\\))(?![?*+{])");
    private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9k]");

    /** Where the search begins, or a line. */
    private static final String ANCHOR = "(?:\\G|(?<=\\n))";

    private Regexes() {}

    /**
     * Compiles it, to search octets as ISO-8859-1 text.
     *
     * @throws PatternSyntaxException when it is not one, with a message for the user
     */
    public static Pattern compile(String regex, boolean ignoreCase) {
        int flags = Pattern.UNIX_LINES | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        String translated = translate(regex);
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
            return null;
        }
    }

    /** The same expression in the dialect of java.util.regex. */
    static String translate(String regex) {
        StringBuilder out = new StringBuilder(regex.length() + 8);
        Matcher comment = COMMENT.matcher(regex);
        Matcher name = GROUP_NAME.matcher(regex);
        int at = 0;
        while (at < regex.length()) {
            char c = regex.charAt(at);
            if (c == '\\') {
                at = copyEscape(regex, at, out);
            } else if (c == '[') {
                at = copyClass(regex, at, out);
            } else if (c == '{' && !startsRepetition(regex, at)) {
                out.append("\\{");
                at++;
            } else if (comment.region(at, regex.length()).lookingAt()) {
                at = comment.end();
            } else if (name.region(at, regex.length()).lookingAt()) {
                out.append("(?<").append(name.group(1).replace("_", "U5f")).append('>');
                at = name.end();
            } else {
                out.append(c);
                at++;
            }
        }
        return out.toString();
    }

    private static int copyEscape(String regex, int at, StringBuilder out) {
        if (regex.startsWith("\\Q", at)) {
            int end = regex.indexOf("\\E", at + 2);
            int stop = end < 0 ? regex.length() : end + 2;
            out.append(regex, at, stop);
            return stop;
        }
        int stop = Math.min(at + 2, regex.length());
        out.append(regex, at, stop);
        return stop;
    }

    private static boolean startsRepetition(String regex, int at) {
        int end = regex.indexOf('}', at);
        return end > 0 && regex.substring(at + 1, end).matches("\\d+(,\\d*)?");
    }

    private static int copyClass(String regex, int start, StringBuilder out) {
        int at = start + 1;
        out.append('[');
        if (at < regex.length() && regex.charAt(at) == '^') {
            out.append('^');
            at++;
        }
        if (at < regex.length() && regex.charAt(at) == ']') {
            out.append("\\]");
            at++;
        }
        while (at < regex.length() && regex.charAt(at) != ']') {
            at = copyClassMember(regex, at, out);
        }
        if (at < regex.length()) {
            out.append(']');
            at++;
        }
        return at;
    }

    private static int copyClassMember(String regex, int at, StringBuilder out) {
        char c = regex.charAt(at);
        if (c == '\\') {
            return copyEscape(regex, at, out);
        }
        if (regex.startsWith("[:", at)) {
            int end = regex.indexOf(":]", at + 2);
            String posix = end < 0 ? null : posixClass(regex.substring(at + 2, end));
            if (posix != null) {
                out.append(posix);
                return end + 2;
            }
        }
        if (c == '[' || c == '&') {
            out.append('\\');
        }
        out.append(c);
        return at + 1;
    }

    private static @Nullable String posixClass(String name) {
        return switch (name) {
            case "alpha" -> "\\p{Alpha}";
            case "digit" -> "\\p{Digit}";
            case "alnum" -> "\\p{Alnum}";
            case "upper" -> "\\p{Upper}";
            case "lower" -> "\\p{Lower}";
            case "space" -> "\\s";
            case "blank" -> "\\p{Blank}";
            case "punct" -> "\\p{Punct}";
            case "cntrl" -> "\\p{Cntrl}";
            case "xdigit" -> "\\p{XDigit}";
            case "print" -> "\\p{Print}";
            case "graph" -> "\\p{Graph}";
            case "word" -> "\\w";
            default -> null;
        };
    }
}
