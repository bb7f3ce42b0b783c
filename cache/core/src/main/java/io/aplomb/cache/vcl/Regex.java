package io.aplomb.cache.vcl;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.base.regex.RegexEngine.LimitException;
import io.aplomb.cache.vcl.syntax.Token;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression with the matching rules of VCL. As in Varnish, a search that reaches the
 * match limit fails the VCL. Immutable.
 */
final class Regex {
    private final CompiledRegex pattern;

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
        try {
            return pattern.find(text) != null;
        } catch (LimitException _) {
            throw limitReached();
        }
    }

    /** Implements {@code regsub} and {@code regsuball}. Only the first match may be empty. */
    String substitute(String text, String replacement, boolean all) {
        try {
            return replace(text, replacement, all);
        } catch (LimitException _) {
            throw limitReached();
        }
    }

    private VclFailure limitReached() {
        return new VclFailure("the regular expression '" + pattern + "' reached its match limit");
    }

    private String replace(String text, String replacement, boolean all) throws LimitException {
        RegexMatch match = pattern.find(text);
        if (match == null) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        int copied = 0;
        do {
            out.append(text, copied, match.start());
            expand(replacement, match, out);
            copied = match.end();
            match = all ? nextNonEmpty(match) : null;
        } while (match != null);
        return Strings.bounded(out.append(text, copied, text.length()));
    }

    private static @Nullable RegexMatch nextNonEmpty(RegexMatch previous) throws LimitException {
        RegexMatch match = previous.next();
        while (match != null && match.start() == match.end()) {
            match = match.next();
        }
        return match;
    }

    private static void expand(String replacement, RegexMatch match, StringBuilder out) {
        int i = 0;
        while (i < replacement.length()) {
            char c = replacement.charAt(i++);
            if (c != '\\' || i == replacement.length()) {
                out.append(c);
                continue;
            }
            char escaped = replacement.charAt(i++);
            if (escaped >= '0' && escaped <= '9') {
                out.append(match.group(escaped - '0'));
                Strings.checkLength(out);
            } else {
                out.append(escaped);
            }
        }
    }
}
