package io.aplomb.balancer.expr.fetch;

import java.util.function.Predicate;

/**
 * Parser for the {@code name=value&name=value} parameters of a query or form. Does not decode them.
 */
final class QueryParameters {

    private QueryParameters() {}

    /**
     * Returns whether any value of the parameter passes the test, trying them in order.
     *
     * @param name the case-sensitive parameter name, or empty for any parameter
     * @param delimiter a separator in addition to ampersand and semicolon
     */
    static boolean any(String text, String name, char delimiter, Predicate<String> test) {
        int start = 0;
        while (start <= text.length()) {
            int end = start;
            while (end < text.length() && !isSeparator(text.charAt(end), delimiter)) {
                end++;
            }
            int equals = text.indexOf('=', start);
            boolean pair = equals >= start && equals < end;
            boolean wanted = pair && (name.isEmpty() || text.substring(start, equals).equals(name));
            if (wanted && test.test(text.substring(equals + 1, end))) {
                return true;
            }
            start = end + 1;
        }
        return false;
    }

    private static boolean isSeparator(char c, char delimiter) {
        return c == '&' || c == ';' || c == delimiter;
    }
}
