package io.aplomb.balancer.expr.fetch;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Parser for the cookies in Cookie and Set-Cookie headers (RFC 6265 sections 4.1 and 4.2). */
final class Cookies {

    private Cookies() {}

    /**
     * Returns whether any value of the cookie passes the test, trying them in order.
     *
     * @param name the case-sensitive cookie name, or empty for any cookie
     */
    static boolean any(HttpHead head, boolean request, String name, Predicate<String> test) {
        FieldName field = request ? FieldName.COOKIE : FieldName.SET_COOKIE;
        for (int i = head.indexOf(field); i >= 0; i = head.indexOf(field, i + 1)) {
            if (anyInLine(head.value(i), request, name, test)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Tests the cookies of one header line. In a request the line is a list of cookies; in a
     * response, attributes follow the cookie.
     */
    private static boolean anyInLine(
            String line, boolean request, String name, Predicate<String> test) {
        if (line.length() <= name.length() + 1) {
            return false; // as in HAProxy, a header of only "name=" contains no cookie
        }
        int start = 0;
        while (start < line.length()) {
            int end = end(line, start);
            String value = valueOf(line.substring(start, end), name);
            if (value != null && test.test(value)) {
                return true;
            }
            int next = request ? end : endOfCookie(line, end);
            start = next + 1;
        }
        return false;
    }

    /**
     * Skips the attributes. The text after a date's comma has no {@code =}, so it is not taken for
     * a cookie.
     */
    private static int endOfCookie(String line, int from) {
        int at = from;
        while (at < line.length() && line.charAt(at) == ';') {
            at = end(line, at + 1);
        }
        return at;
    }

    /**
     * Returns the end of a pair. Quotes are special only in the value, and backslashes only within
     * quotes.
     */
    private static int end(String line, int start) {
        boolean inValue = false;
        boolean quoted = false;
        for (int i = start; i < line.length(); i++) {
            char c = line.charAt(i);
            inValue |= c == '=';
            if (inValue && c == '"') {
                quoted = !quoted;
            } else if (quoted && c == '\\') {
                i++;
            } else if (!quoted && (c == ';' || c == ',')) {
                return i;
            }
        }
        return line.length();
    }

    private static @Nullable String valueOf(String pair, String name) {
        int equals = pair.indexOf('=');
        if (equals < 0) {
            return null;
        }
        String found = pair.substring(0, equals).strip();
        boolean wanted = !found.startsWith("$") && (name.isEmpty() || found.equals(name));
        return wanted ? pair.substring(equals + 1).strip() : null;
    }
}
