package io.aplomb.http;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Lookup tables for the character classes of RFC 9110 and RFC 3986, and scans over byte arrays. */
final class HttpChars {
    /** Padding that the scans which read eight bytes at a time require after the data. */
    static final int SLACK = 8;

    static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /**
     * Maps a token character (RFC 9110 section 5.6.2) to its lower-case form, and any other byte to
     * 0.
     */
    static final byte[] LOWER_TOKEN = new byte[256];

    /** Maps a token character to itself, and any other byte to 0. */
    static final byte[] TOKEN = new byte[256];

    /** ASCII lower case of every byte. */
    static final byte[] LOWER = new byte[256];

    /**
     * Maps a byte to its {@code TARGET_*} class, which is non-zero if it needs special handling in
     * a request target.
     */
    static final byte[] TARGET = new byte[256];

    static final byte TARGET_OK = 0;
    static final byte TARGET_QUERY = 1;
    static final byte TARGET_FRAGMENT = 2;
    static final byte TARGET_NON_ASCII = 3;

    /** This class and all higher ones end the target. */
    static final byte TARGET_SPACE = 4;

    static final byte TARGET_CONTROL = 5;

    /** True for characters of uri-host and port: RFC 3986 section 3.2.2 and 3.2.3. */
    static final boolean[] AUTHORITY = new boolean[256];

    /** Value of a hexadecimal digit, -1 for other bytes. */
    static final byte[] HEX = new byte[256];

    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long SPACES = 0x2020202020202020L;
    private static final long DELETES = 0x7f7f7f7f7f7f7f7fL;
    private static final long HYPHENS = 0x2d2d2d2d2d2d2d2dL;

    static {
        for (int c = 0; c < 256; c++) {
            LOWER[c] = (byte) (c >= 'A' && c <= 'Z' ? c + 32 : c);
            boolean alphanumeric = isDigit(c) || isLetter(c);
            boolean token = alphanumeric || (c < 128 && "!#$%&'*+-.^_`|~".indexOf(c) >= 0);
            LOWER_TOKEN[c] = token ? LOWER[c] : 0;
            TOKEN[c] = token ? (byte) c : 0;
            TARGET[c] = targetClass(c);
            AUTHORITY[c] = alphanumeric || (c < 128 && "-._~%!$&'()*+,;=:[]".indexOf(c) >= 0);
            HEX[c] = (byte) (c < 128 ? Character.digit(c, 16) : -1);
        }
    }

    private HttpChars() {}

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    static boolean isBlank(byte b) {
        return b == ' ' || b == '\t';
    }

    /**
     * Returns the index of the first control character other than HTAB in {@code [from, end)}, or
     * {@code end}. Reads eight bytes at a time, so it may read up to {@link #SLACK} bytes past
     * {@code end}.
     *
     * <p>A byte below 0x20 sets its high bit in {@code word - 0x20..}, and a byte 0x7f sets it in
     * {@code (word ^ 0x7f..) - 0x01..}. Borrows start only at such bytes, so the lowest match is
     * exact.
     */
    static int findControl(byte[] bytes, int from, int end) {
        int i = from;
        while (i < end) {
            long word = (long) LONG_LE.get(bytes, i);
            long hits = ((word - SPACES) | ((word ^ DELETES) - ONES)) & ~word & HIGH_BITS;
            if (hits == 0) {
                i += 8;
                continue;
            }
            i += Long.numberOfTrailingZeros(hits) >>> 3;
            if (i >= end) {
                return end;
            }
            if (bytes[i] != '\t') {
                return i;
            }
            i++;
        }
        return end;
    }

    /**
     * Returns the index of the first byte in {@code [from, end)} that is neither a letter nor a
     * hyphen, or {@code end}. This is the end of most field names. Reads past the end like {@link
     * #findControl}.
     *
     * <p>With the high bits cleared, no sum carries into the next byte, so the high bit of {@code
     * byte + (0x80 - bound)} shows whether the byte is at or above the bound.
     *
     * @param lower whether to lowercase the skipped letters in place
     */
    static int skipLettersAndHyphens(byte[] bytes, int from, int end, boolean lower) {
        for (int i = from; i < end; i += 8) {
            long word = (long) LONG_LE.get(bytes, i);
            long ascii = word & DELETES;
            long folded = ascii | SPACES;
            long letters = (folded + (0x80 - 'a') * ONES) & ~(folded + (0x7f - 'z') * ONES);
            long hyphens = ~((ascii ^ HYPHENS) + DELETES);
            long others = (word | ~(letters | hyphens)) & HIGH_BITS;
            int count = Math.min(Long.numberOfTrailingZeros(others) >>> 3, end - i);
            if (count == 8) {
                LONG_LE.set(bytes, i, lower ? word | SPACES : word);
                continue;
            }
            LONG_LE.set(bytes, i, lower ? word | (SPACES & ~(-1L << (8 * count))) : word);
            return i + count;
        }
        return end;
    }

    static int indexOf(byte[] bytes, int from, int end, char expected) {
        for (int i = from; i < end; i++) {
            if (bytes[i] == expected) {
                return i;
            }
        }
        return -1;
    }

    /** Compares bytes with lower-case text, ignoring ASCII case. */
    static boolean equalsIgnoreCase(byte[] bytes, int offset, byte[] lowerCase) {
        for (int i = 0; i < lowerCase.length; i++) {
            if (LOWER[bytes[offset + i] & 0xff] != lowerCase[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the text is a non-empty token (RFC 9110 section 5.6.2). */
    static boolean isToken(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 127 || LOWER_TOKEN[c] == 0) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /**
     * Returns whether ISO 8859-1 text is allowed in a field value or reason phrase (RFC 9110
     * section 5.5).
     */
    static boolean isFieldContent(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\r' || c == '\n' || c == 0 || c > 255) {
                return false;
            }
        }
        return true;
    }

    private static byte targetClass(int c) {
        if (c == ' ') {
            return TARGET_SPACE;
        }
        if (c < ' ' || c == 0x7f) {
            return TARGET_CONTROL;
        }
        if (c > 0x7f) {
            return TARGET_NON_ASCII;
        }
        return c == '?' ? TARGET_QUERY : c == '#' ? TARGET_FRAGMENT : TARGET_OK;
    }

    /** Returns the end of a range without its trailing spaces and tabs. */
    static int trimEnd(byte[] bytes, int from, int end) {
        int at = end;
        while (at > from && isBlank(bytes[at - 1])) {
            at--;
        }
        return at;
    }
}
