package io.aplomb.base.time;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Number parser with the semantics of the C library: skips leading whitespace, reads the longest
 * valid prefix and ignores the rest. Configurations rely on this, for example {@code 5000ms} for
 * 5000.
 */
public final class LibcNumbers {

    private static final Pattern DECIMAL =
            Pattern.compile("\\s*([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?)");
    private static final Pattern HEXADECIMAL =
            Pattern.compile(
                    "\\s*([+-]?0[xX](?:\\p{XDigit}+\\.?\\p{XDigit}*|\\.\\p{XDigit}+))"
                            + "([pP][+-]?\\d+)?");
    private static final Pattern NOT_FINITE =
            Pattern.compile("\\s*([+-]?)(inf(?:inity)?|nan)", Pattern.CASE_INSENSITIVE);
    private static final Pattern ZERO = Pattern.compile("[0.eE]*");

    /**
     * The integer at the start of a text.
     *
     * @param value clamped to 64 bits; 0 if there is no number
     * @param end the index after the last digit; 0 if there is no number
     * @param clamped whether the value was clamped
     */
    public record ParsedLong(long value, int end, boolean clamped) {

        /** Returns whether a number was present. */
        public boolean found() {
            return end > 0;
        }

        /** Returns whether a number was present and fits in 64 bits. */
        public boolean exact() {
            return found() && !clamped;
        }
    }

    private LibcNumbers() {}

    /** Parses the integer at the start of the text, like strtoll(3) in base 10. */
    public static ParsedLong parseLong(String text) {
        return parseLong(text, 0);
    }

    /** Parses the integer that starts at the given index. */
    public static ParsedLong parseLong(String text, int from) {
        int at = from;
        while (at < text.length() && isSpace(text.charAt(at))) {
            at++;
        }
        boolean negative = at < text.length() && text.charAt(at) == '-';
        if (negative || (at < text.length() && text.charAt(at) == '+')) {
            at++;
        }
        int first = at;
        long value = 0;
        boolean clamped = false;
        for (; at < text.length() && isDigit(text.charAt(at)); at++) {
            int digit = text.charAt(at) - '0';
            // Accumulate negatively, because the smallest long has no positive counterpart.
            if (clamped || value < (Long.MIN_VALUE + digit) / 10) {
                clamped = true;
            } else {
                value = value * 10 - digit;
            }
        }
        if (at == first) {
            return new ParsedLong(0, 0, false);
        }
        if (clamped || (!negative && value == Long.MIN_VALUE)) {
            return new ParsedLong(negative ? Long.MIN_VALUE : Long.MAX_VALUE, at, true);
        }
        return new ParsedLong(negative ? value : -value, at, false);
    }

    /**
     * Parses the number at the start of the text, like strtod(3). Empty if there is none, or if it
     * overflows or underflows a double.
     */
    public static OptionalDouble parseDouble(String text) {
        Matcher notFinite = NOT_FINITE.matcher(text);
        if (notFinite.lookingAt()) {
            boolean nan = notFinite.group(2).toLowerCase(Locale.ROOT).startsWith("nan");
            double infinity =
                    notFinite.group(1).equals("-")
                            ? Double.NEGATIVE_INFINITY
                            : Double.POSITIVE_INFINITY;
            return OptionalDouble.of(nan ? Double.NaN : infinity);
        }
        Matcher number = HEXADECIMAL.matcher(text);
        if (number.lookingAt()) {
            String exponent = number.group(2);
            String complete = number.group(1) + (exponent == null ? "p0" : exponent);
            return OptionalDouble.of(Double.parseDouble(complete));
        }
        number.usePattern(DECIMAL);
        if (!number.lookingAt()) {
            return OptionalDouble.empty();
        }
        String digits = number.group(1);
        double value = Double.parseDouble(digits);
        boolean tooSmall = Math.abs(value) <= Double.MIN_NORMAL && !ZERO.matcher(digits).matches();
        return Double.isInfinite(value) || tooSmall
                ? OptionalDouble.empty()
                : OptionalDouble.of(value);
    }

    public static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Matches isspace(3) in the C locale. */
    static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
