package io.aplomb.balancer.nginx.compile;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translator of regex captures, {@code $1} to {@code $9} and named groups, to log formats. */
final class RegexCaptures {

    /** An escaped character, a character class, or the start of a capturing group. */
    private static final Pattern PIECE =
            Pattern.compile(
                    "\\\\.|\\[(?:\\\\.|[^]\\\\])*+]|(\\()(?:\\?(?:P?<|')(\\w+)[>']|(?!\\?))");

    /** Highest group number that a replacement can refer to. */
    private static final int MAX_GROUPS = 9;

    private RegexCaptures() {}

    /**
     * Returns the formats by variable name. They render nothing if the expression does not match
     * the sample.
     */
    static Map<String, String> of(String sample, String expression, boolean ignoreCase) {
        return of(sample, expression, ignoreCase, "");
    }

    /**
     * Returns the formats by variable name.
     *
     * @param converters converters to apply to each group, each preceded by a comma
     */
    static Map<String, String> of(
            String sample, String expression, boolean ignoreCase, String converters) {
        Map<String, String> formats = new HashMap<>();
        String whole = Interpolator.quoted("^(?:(?s:.*?)(?:" + expression + ")(?s:.*)|(?s:.*))");
        Matcher piece = PIECE.matcher(expression);
        int group = 0;
        while (group < MAX_GROUPS && piece.find()) {
            if (piece.group(1) != null) {
                String format =
                        "%%[%s,regsub(%s,'\\%d'%s)%s]"
                                .formatted(
                                        sample, whole, ++group, ignoreCase ? ",i" : "", converters);
                formats.put(Integer.toString(group), format);
                if (piece.group(2) != null) {
                    formats.put(piece.group(2), format);
                }
            }
        }
        return formats;
    }
}
