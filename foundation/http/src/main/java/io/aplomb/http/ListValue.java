package io.aplomb.http;

import java.util.ArrayList;
import java.util.List;

/** Parser for comma-separated field values (RFC 9110 section 5.6.1). */
public final class ListValue {
    private ListValue() {}

    /** Splits a value at unquoted commas, keeping whitespace and empty elements. */
    public static List<String> elements(String value) {
        List<String> elements = new ArrayList<>();
        int start = 0;
        while (start <= value.length()) {
            int end = elementEnd(value, start);
            elements.add(value.substring(start, end));
            start = end + 1;
        }
        return elements;
    }

    /** Returns the trimmed, non-empty elements of all fields with this name. */
    public static List<String> of(HttpHead head, FieldName name) {
        List<String> all = new ArrayList<>();
        for (int i = head.indexOf(name); i >= 0; i = head.indexOf(name, i + 1)) {
            for (String element : elements(head.value(i))) {
                if (!element.isBlank()) {
                    all.add(element.strip());
                }
            }
        }
        return all;
    }

    /** Returns whether a field with this name lists the token, ignoring case and parameters. */
    public static boolean has(HttpHead head, FieldName name, String token) {
        for (int i = head.indexOf(name); i >= 0; i = head.indexOf(name, i + 1)) {
            for (String element : elements(head.value(i))) {
                if (element.split(";", 2)[0].strip().equalsIgnoreCase(token)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int elementEnd(String value, int from) {
        boolean quoted = false;
        int at = from;
        while (at < value.length()) {
            char c = value.charAt(at);
            if (c == '"') {
                quoted = !quoted;
            } else if (c == '\\' && quoted) {
                at++;
            } else if (c == ',' && !quoted) {
                return at;
            }
            at++;
        }
        return value.length();
    }
}
