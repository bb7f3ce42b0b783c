package io.aplomb.http;

import org.jspecify.annotations.Nullable;

/** Lookup of URL parameters, compatible with HAProxy's {@code url_param} (manual section 7.3.6). */
public final class UrlParameters {
    private UrlParameters() {}

    /**
     * Returns the undecoded value of a parameter. Names are case-sensitive. @param pathAndQuery the
     * text to search; parameters start after the first delimiter @param delimiter the character
     * that starts the parameters, {@code ?} by default; {@code &}, {@code ;} or this character
     * separates them @return null if the parameter is absent
     */
    public static @Nullable String first(String pathAndQuery, String name, char delimiter) {
        int start = pathAndQuery.indexOf(delimiter);
        return start < 0 ? null : firstIn(pathAndQuery, start + 1, name, delimiter);
    }

    /** Returns the undecoded value of a parameter in a form body or bare query, or null. */
    public static @Nullable String firstInQuery(String query, String name) {
        return firstIn(query, 0, name, '&');
    }

    private static @Nullable String firstIn(String text, int from, String name, char delimiter) {
        int at = from;
        while (at < text.length()) {
            int end = at;
            while (end < text.length() && !isDelimiter(text.charAt(end), delimiter)) {
                end++;
            }
            int valueAt = at + name.length() + 1;
            if (valueAt <= end && text.charAt(valueAt - 1) == '=' && text.startsWith(name, at)) {
                return text.substring(valueAt, end);
            }
            at = end + 1;
        }
        return null;
    }

    private static boolean isDelimiter(char c, char delimiter) {
        return c == '&' || c == ';' || c == delimiter;
    }
}
