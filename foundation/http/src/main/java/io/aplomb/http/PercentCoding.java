package io.aplomb.http;

import org.jspecify.annotations.Nullable;

/**
 * Percent-encoding (RFC 3986 section 2.1), compatible with HAProxy's {@code url_dec} and {@code
 * url_enc}.
 */
public final class PercentCoding {
    private static final String DIGITS = "0123456789ABCDEF";

    private PercentCoding() {}

    /**
     * Decodes ISO 8859-1 text. @param inForm whether {@code +} means a space throughout; otherwise
     * it does only after a {@code ?} @return null if a percent sign is not followed by two
     * hexadecimal digits
     */
    public static @Nullable String decode(String text, boolean inForm) {
        if (text.indexOf('%') < 0 && text.indexOf('+') < 0) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        boolean inParameters = inForm;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '+' -> out.append(inParameters ? ' ' : '+');
                case '%' -> {
                    int decoded = decodeEscape(text, i);
                    if (decoded < 0) {
                        return null;
                    }
                    out.append((char) decoded);
                    i += 2;
                }
                default -> {
                    inParameters |= c == '?';
                    out.append(c);
                }
            }
        }
        return out.toString();
    }

    /** Returns the byte encoded by the escape sequence at the index, or -1 if it is invalid. */
    static int decodeEscape(String text, int percentIndex) {
        if (percentIndex + 2 >= text.length()) {
            return -1;
        }
        int high = hex(text.charAt(percentIndex + 1));
        int low = hex(text.charAt(percentIndex + 2));
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }

    private static int hex(char c) {
        return c > 255 ? -1 : HttpChars.HEX[c];
    }

    /** Encodes everything but the unreserved characters of RFC 3986 section 2.3. */
    public static String encode(String text) {
        StringBuilder out = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isUnreserved(c)) {
                out.append(c);
            } else {
                out.append('%').append(DIGITS.charAt(c >> 4 & 15)).append(DIGITS.charAt(c & 15));
            }
        }
        return out.toString();
    }

    static boolean isUnreserved(int c) {
        return HttpChars.isLetter(c)
                || HttpChars.isDigit(c)
                || c == '-'
                || c == '.'
                || c == '_'
                || c == '~';
    }
}
