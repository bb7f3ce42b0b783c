package io.aplomb.balancer.expr.log;

/**
 * Flags of a variable: {@code %{+Q,+X,-E}ci}.
 *
 * @param quote Q: text in double quotes
 * @param hexadecimal X: addresses and numbers as hexadecimal digits
 * @param escape E: a backslash before quote, backslash and closing bracket
 * @param mandatory M: a dash for what is absent
 */
record LogFlags(boolean quote, boolean hexadecimal, boolean escape, boolean mandatory) {

    static final LogFlags NONE = new LogFlags(false, false, false, false);

    /** The same with one flag set or cleared. */
    LogFlags with(char flag, boolean set) {
        return switch (flag) {
            case 'Q' -> new LogFlags(set, hexadecimal, escape, mandatory);
            case 'X' -> new LogFlags(quote, set, escape, mandatory);
            case 'E' -> new LogFlags(quote, hexadecimal, set, mandatory);
            case 'M' -> new LogFlags(quote, hexadecimal, escape, set);
            default -> throw new IllegalArgumentException("not a flag: " + flag);
        };
    }
}
