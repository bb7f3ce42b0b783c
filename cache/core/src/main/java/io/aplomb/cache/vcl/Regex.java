package io.aplomb.cache.vcl;

import io.aplomb.balancer.expr.value.RegexGroups;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.cache.vcl.syntax.Token;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A regular expression with the matching rules of VCL. Immutable. */
final class Regex {
    private final Pattern pattern;

    /**
     * @throws VclException if the expression is invalid
     */
    Regex(String source, Token at) {
        try {
            pattern = Regexes.compile(source, false);
        } catch (PatternSyntaxException e) {
            throw at.error("invalid regular expression: " + e.getDescription());
        }
    }

    boolean matches(String text) {
        return Regexes.search(pattern, text) != null;
    }

    /** Implements {@code regsub} and {@code regsuball}. Only the first match may be empty. */
    String substitute(String text, String replacement, boolean all) {
        Matcher match = Regexes.search(pattern, text);
        if (match == null) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        int copied = 0;
        do {
            out.append(text, copied, RegexGroups.start(match));
            expand(replacement, match, out);
            copied = match.end();
        } while (all && findNonEmpty(match));
        return Strings.bounded(out.append(text, copied, text.length()));
    }

    private static boolean findNonEmpty(Matcher match) {
        while (Regexes.searchNext(match) != null) {
            if (match.end() > RegexGroups.start(match)) {
                return true;
            }
        }
        return false;
    }

    private static void expand(String replacement, Matcher match, StringBuilder out) {
        int i = 0;
        while (i < replacement.length()) {
            char c = replacement.charAt(i++);
            if (c != '\\' || i == replacement.length()) {
                out.append(c);
                continue;
            }
            char escaped = replacement.charAt(i++);
            if (escaped >= '0' && escaped <= '9') {
                out.append(RegexGroups.text(match, escaped - '0'));
                Strings.checkLength(out);
            } else {
                out.append(escaped);
            }
        }
    }
}
