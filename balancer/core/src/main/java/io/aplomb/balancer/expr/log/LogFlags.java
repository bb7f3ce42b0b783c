package io.aplomb.balancer.expr.log;

/**
 * Flags of a log variable, as in {@code %{+Q,+X,-E}ci}.
 *
 * @param quote Q: put text in double quotes
 * @param hexadecimal X: print addresses and numbers in hexadecimal
 * @param escape E: escape quotes, backslashes and closing brackets with a backslash
 * @param mandatory M: print a dash for an absent value
 */
record LogFlags(boolean quote, boolean hexadecimal, boolean escape, boolean mandatory) {

    static final LogFlags NONE = new LogFlags(false, false, false, false);

    /** Returns a copy with one flag set or cleared. */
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
