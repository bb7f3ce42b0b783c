package io.aplomb.vip.node;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parser for the value in a tracked file, equivalent to keepalived's strtol(3) with base 0:
 * optional whitespace and sign, then a hexadecimal ({@code 0x}), octal ({@code 0}) or decimal
 * number. Trailing text is ignored.
 */
final class TrackFileValueParser {

    private static final Pattern NUMBER =
            Pattern.compile(
                    "\\s*([+-]?)(?:0[xX]([0-9a-fA-F]+)|(0[0-7]*)|([1-9][0-9]*)).*", Pattern.DOTALL);

    /** A number with more digits cannot fit in an int. */
    private static final int MAX_DIGITS = 12;

    private TrackFileValueParser() {}

    /**
     * Returns the number, 0 if the text does not start with one, or empty if it does not fit in an
     * int.
     */
    static OptionalInt of(String text) {
        Matcher matcher = NUMBER.matcher(text);
        if (!matcher.matches()) {
            return OptionalInt.of(0);
        }
        boolean negative = "-".equals(matcher.group(1));
        int group = matcher.group(2) != null ? 2 : matcher.group(3) != null ? 3 : 4;
        int radix = group == 2 ? 16 : group == 3 ? 8 : 10;
        String digits = matcher.group(group).replaceFirst("^0+(?=.)", "");
        if (digits.length() > MAX_DIGITS) {
            return OptionalInt.empty();
        }
        long value = Long.parseLong(digits, radix) * (negative ? -1 : 1);
        return value == (int) value ? OptionalInt.of((int) value) : OptionalInt.empty();
    }
}
