package io.aplomb.balancer.expr.fetch;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Iteration over the values of a header across all its lines, either whole or split at unquoted
 * commas.
 */
final class HeaderValues {

    private HeaderValues() {}

    /**
     * Returns whether any value passes the test, trying them in order.
     *
     * @param name the header, or null for all headers
     * @param split whether commas separate values
     */
    static boolean any(
            HttpHead head, @Nullable FieldName name, boolean split, Predicate<String> test) {
        int index = next(head, name, 0);
        while (index >= 0) {
            String line = withoutBlanks(head.value(index));
            if (split ? anyPart(line, test) : test.test(line)) {
                return true;
            }
            index = next(head, name, index + 1);
        }
        return false;
    }

    /** Returns the number of values. */
    static int count(HttpHead head, @Nullable FieldName name, boolean split) {
        int[] count = {0};
        any(
                head,
                name,
                split,
                _ -> {
                    count[0]++;
                    return false;
                });
        return count[0];
    }

    /**
     * Returns the value at an occurrence, where 1 is the first and -1 the last, or null if there is
     * none.
     */
    static @Nullable String occurrence(
            HttpHead head, @Nullable FieldName name, boolean split, int occurrence) {
        List<String> values = new ArrayList<>(2);
        any(
                head,
                name,
                split,
                value -> {
                    values.add(value);
                    return occurrence > 0 && values.size() == occurrence;
                });
        int index = occurrence < 0 ? values.size() + occurrence : occurrence - 1;
        return index >= 0 && index < values.size() ? values.get(index) : null;
    }

    /**
     * Trims spaces and tabs. Received values are already trimmed, but values written by rules may
     * not be.
     */
    private static String withoutBlanks(String value) {
        int from = 0;
        int to = value.length();
        while (from < to && isBlank(value.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(value.charAt(to - 1))) {
            to--;
        }
        return value.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    private static int next(HttpHead head, @Nullable FieldName name, int from) {
        if (name == null) {
            return from < head.fieldCount() ? from : -1;
        }
        return head.indexOf(name, from);
    }

    private static boolean anyPart(String line, Predicate<String> test) {
        if (line.indexOf(',') < 0) {
            return test.test(line);
        }
        int start = 0;
        boolean quoted = false;
        for (int i = 0; i <= line.length(); i++) {
            char c = i == line.length() ? ',' : line.charAt(i);
            if (quoted && c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (i >= line.length() || (c == ',' && !quoted)) {
                if (test.test(line.substring(start, Math.min(i, line.length())).strip())) {
                    return true;
                }
                start = i + 1;
            }
        }
        return false;
    }
}
