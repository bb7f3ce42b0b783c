package io.aplomb.balancer.upstream.health;

import org.jspecify.annotations.Nullable;

/**
 * A weight or connection limit from an operator or an agent, parsed with HAProxy's rules.
 *
 * @param value the parsed value, if it is valid
 * @param error HAProxy's error message, or null if the value is valid
 */
public record ParsedSetting(int value, @Nullable String error) {

    private static final int MAX_WEIGHT = 256;

    /**
     * Large enough for any non-zero weight to reach {@link #MAX_WEIGHT}, and small enough to avoid
     * overflow.
     */
    private static final long MAX_PERCENT = 25_600;

    private static ParsedSetting invalid(String message) {
        return new ParsedSetting(0, message);
    }

    /**
     * Parses a weight, either absolute or as a percentage of the initial weight.
     *
     * @param initial the configured weight
     * @param fixed whether the algorithm supports only the configured weight and zero
     */
    public static ParsedSetting weight(String text, int initial, boolean fixed) {
        int end = endOfNumber(text);
        if (end == 0) {
            return invalid("Empty weight string empty or preceded by garbage");
        }
        long number = number(text, end);
        String unit = text.substring(end);
        long weight;
        if (unit.equals("%")) {
            if (number < 0) {
                return invalid("Relative weight must be positive.\n");
            }
            weight = Math.min(MAX_WEIGHT, initial * Math.min(number, MAX_PERCENT) / 100);
        } else if (number < 0 || number > MAX_WEIGHT) {
            return invalid("Absolute weight can only be between 0 and 256 inclusive.\n");
        } else if (!unit.isEmpty()) {
            return invalid("Trailing garbage in weight string");
        } else {
            weight = number;
        }
        if (fixed && weight != 0 && weight != initial) {
            return invalid(
                    "Backend is using a static LB algorithm and only accepts weights '0%' and"
                            + " '100%'.\n");
        }
        return new ParsedSetting((int) weight, null);
    }

    /** Parses a server's {@code maxconn}; 0 means no limit. */
    public static ParsedSetting maxConn(String text) {
        if (text.isEmpty()) {
            return invalid("Require <maxconn>.\n");
        }
        int end = endOfNumber(text);
        long number = end == 0 ? -1 : number(text, end);
        if (number < 0 || number > Integer.MAX_VALUE) {
            return invalid("maxconn string empty or preceded by garbage");
        }
        return end < text.length()
                ? invalid("Trailing garbage in maxconn string")
                : new ParsedSetting((int) number, null);
    }

    /** Returns the end of the leading, optionally signed decimal number, or 0 if there is none. */
    private static int endOfNumber(String text) {
        int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        int end = start;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end == start ? 0 : end;
    }

    private static long number(String text, int end) {
        try {
            return Long.parseLong(text.substring(0, end));
        } catch (NumberFormatException tooLong) {
            return text.startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }
}
