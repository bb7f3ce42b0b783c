package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Validation of option names and values, with pcs's error messages. */
final class OptionChecks {

    private static final Set<String> BOOLEANS =
            Set.of("true", "on", "yes", "y", "1", "false", "off", "no", "n", "0");

    private static final Pattern INTERVAL = Pattern.compile("\\d+\\s*(s|sec|m|min|h|hr)?");

    private static final Pattern PERCENTAGE = Pattern.compile("\\+?\\d+%");

    private OptionChecks() {}

    /** Returns the message for unknown options. */
    static String invalidNames(Collection<String> invalid, Collection<String> allowed, String of) {
        String noun = of.isEmpty() ? "" : of + " ";
        String head =
                "invalid %soption%s %s,"
                        .formatted(
                                noun, invalid.size() == 1 ? "" : "s:", ListFormatter.list(invalid));
        return allowed.isEmpty()
                ? head + " there are no options allowed"
                : head
                        + " allowed option"
                        + (allowed.size() == 1 ? " is " : "s are: ")
                        + ListFormatter.list(allowed);
    }

    /** Returns the names that are not allowed, sorted. */
    static List<String> unknown(Collection<String> supplied, Collection<String> allowed) {
        List<String> unknown = new ArrayList<>(supplied);
        unknown.removeAll(allowed);
        unknown.sort(null);
        return unknown;
    }

    /** Returns the message for an invalid value. */
    static String invalidValue(String value, String name, String allowedValues) {
        return "'%s' is not a valid %s value, use %s".formatted(value, name, allowedValues);
    }

    /** Reports an option whose value is not one of the allowed values. */
    static void oneOf(
            String name, Map<String, String> supplied, Set<String> allowed, Reports reports) {
        String value = supplied.get(name);
        if (value != null) {
            oneOf(name, value, allowed.contains(value), allowed, reports);
        }
    }

    /** Reports a value if the caller has found it invalid. */
    static void oneOf(
            String name, String value, boolean valid, Set<String> allowed, Reports reports) {
        if (!valid) {
            reports.error(invalidValue(value, name, ListFormatter.list(allowed)));
        }
    }

    static boolean isBoolean(String value) {
        return BOOLEANS.contains(value.toLowerCase(Locale.ROOT));
    }

    /** Returns the description of boolean values used in messages. */
    static String booleans() {
        return "a pacemaker boolean value: " + ListFormatter.list(BOOLEANS);
    }

    /**
     * Returns whether the value is a duration such as {@code 20s}, {@code 5min}, {@code 1h} or a
     * number of seconds.
     */
    static boolean isInterval(String value) {
        return INTERVAL.matcher(value).matches();
    }

    static boolean isPercentage(String value) {
        return PERCENTAGE.matcher(value).matches();
    }
}
