package io.aplomb.balancer.routing.persist;

/**
 * Codec for the dates in a persistence cookie with {@code maxidle} or {@code maxlife}. A date is
 * the time since the epoch in units of four seconds, as five 6-bit characters, most significant
 * first.
 */
final class CookieDates {

    static final char DELIMITER = '|';

    private static final String DIGITS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int LENGTH = 5;
    private static final int BITS = 6;

    private CookieDates() {}

    /** Encodes a date, rounding up. */
    static String encode(long epochSeconds) {
        return digits((epochSeconds + 3) >> 2);
    }

    /** Encodes a date that was decoded from a cookie. */
    static String encodeExact(long epochSeconds) {
        return digits(epochSeconds >> 2);
    }

    private static String digits(long quarters) {
        char[] text = new char[LENGTH];
        for (int i = 0; i < LENGTH; i++) {
            text[i] = DIGITS.charAt((int) (quarters >> (BITS * (LENGTH - 1 - i))) & 0x3F);
        }
        return new String(text);
    }

    /**
     * Decodes the five characters at an index into epoch seconds, or returns 0 if they are invalid.
     */
    static long decode(String value, int from) {
        if (from + LENGTH > value.length()) {
            return 0;
        }
        long quarters = 0;
        for (int i = from; i < from + LENGTH; i++) {
            int digit = DIGITS.indexOf(value.charAt(i));
            if (digit < 0) {
                return 0;
            }
            quarters = (quarters << BITS) | digit;
        }
        return quarters << 2;
    }
}
