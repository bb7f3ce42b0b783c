package io.aplomb.cluster.pcs.rule;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser for the {@code name=value} fields of a date specification or duration. */
final class RuleDateParts {

    /** The fields that pcs accepts. It rejects Pacemaker's {@code minutes} and {@code seconds}. */
    private static final List<String> NAMES =
            List.of(
                    "hours",
                    "monthdays",
                    "weekdays",
                    "yeardays",
                    "months",
                    "weeks",
                    "years",
                    "weekyears",
                    "moon");

    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** The range of each date specification field; {@code years} is unlimited. */
    private static final Map<String, Limits> LIMITS =
            Map.of(
                    "hours", new Limits(0, 23),
                    "monthdays", new Limits(0, 31),
                    "weekdays", new Limits(1, 7),
                    "yeardays", new Limits(1, 366),
                    "months", new Limits(1, 12),
                    "weeks", new Limits(1, 53),
                    "weekyears", new Limits(1, 53),
                    "moon", new Limits(0, 7));

    private RuleDateParts() {}

    private record Limits(int min, int max) {
        boolean contains(String number) {
            return number.length() <= 9
                    && Integer.parseInt(number) >= min
                    && Integer.parseInt(number) <= max;
        }
    }

    /** Returns whether a token names a date field, whatever its value. */
    static boolean accepts(String token) {
        return NAMES.stream().anyMatch(name -> token.equals(name) || token.startsWith(name + "="));
    }

    /**
     * Parses the fields.
     *
     * @param keyword {@code date-spec} or {@code duration}
     * @throws RuleSyntaxException if a field is invalid
     */
    static Map<String, String> parse(String text, String keyword) {
        Map<String, String> parts = new LinkedHashMap<>();
        for (String part : text.strip().split("\\s+", -1)) {
            if (part.isEmpty()) {
                continue;
            }
            if (!accepts(part)) {
                throw new RuleSyntaxException("unexpected '" + part + "' in " + keyword);
            }
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw new RuleSyntaxException("missing =value after '" + part + "' in " + keyword);
            }
            if (equals == part.length() - 1) {
                throw new RuleSyntaxException("missing value after '" + part + "' in " + keyword);
            }
            parts.put(part.substring(0, equals), part.substring(equals + 1));
        }
        if (parts.isEmpty()) {
            throw new RuleSyntaxException(
                    "missing one of '" + String.join("=', '", NAMES) + "=' in " + keyword);
        }
        parts.forEach((name, value) -> check(name, value, keyword));
        return parts;
    }

    private static void check(String name, String value, String keyword) {
        boolean valid =
                keyword.equals(RuleTerm.DURATION)
                        ? NUMBER.matcher(value).matches()
                        : isRange(name, value);
        if (!valid) {
            throw new RuleSyntaxException(
                    "invalid " + name + " '" + value + "' in '" + keyword + "'");
        }
    }

    private static boolean isRange(String name, String value) {
        Matcher range = RANGE.matcher(value);
        if (!range.matches()) {
            return false;
        }
        Limits limits = LIMITS.get(name);
        if (limits != null && !limits.contains(range.group(1))) {
            return false;
        }
        String until = range.group(2);
        return until == null || compare(range.group(1), until) < 0;
    }

    private static int compare(String left, String right) {
        return new BigInteger(left).compareTo(new BigInteger(right));
    }
}
