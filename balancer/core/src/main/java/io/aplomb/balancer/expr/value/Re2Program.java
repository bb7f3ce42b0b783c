package io.aplomb.balancer.expr.value;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.aplomb.base.regex.RegexEngine;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * An expression compiled by RE2/J, whose time is linear in the length of the text. It has no back
 * references, lookarounds or possessive quantifiers. Thread-safe.
 */
final class Re2Program {
    private final Pattern pattern;

    /**
     * @throws PatternSyntaxException if the expression is invalid, or needs PCRE2
     */
    Re2Program(String regex, boolean ignoreCase) {
        try {
            pattern = Pattern.compile(regex, ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        } catch (com.google.re2j.PatternSyntaxException invalid) {
            throw new PatternSyntaxException(
                    invalid.getDescription()
                            + " (libpcre2-8 is not installed, so only RE2 syntax is available)",
                    regex,
                    Math.max(0, regex.indexOf(invalid.getPattern())));
        }
    }

    /** See {@link RegexEngine.Program#search}. */
    int @Nullable [] search(String text, int from) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find(from)) {
            return null;
        }
        int groups = Math.min(RegexEngine.GROUPS, matcher.groupCount() + 1);
        int[] offsets = new int[2 * groups];
        for (int i = 0; i < groups; i++) {
            offsets[2 * i] = matcher.start(i);
            offsets[2 * i + 1] = matcher.end(i);
        }
        return offsets;
    }
}
