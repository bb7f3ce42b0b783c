package io.aplomb.balancer.expr.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Conversions between byte arrays and byte strings, which hold one char below 256 per byte. */
public final class ByteStrings {

    private ByteStrings() {}

    /**
     * Returns the bytes of a byte string. Text that contains wider characters is encoded as UTF-8.
     */
    public static byte[] of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return text.getBytes(UTF_8);
            }
        }
        return text.getBytes(ISO_8859_1);
    }

    /** Returns the bytes as a byte string. */
    public static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    /** Returns a range of the array as a byte string. */
    public static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, ISO_8859_1);
    }

    /** Encodes Unicode text as UTF-8 and returns the result as a byte string. */
    public static String encodeUtf8(String unicode) {
        return text(unicode.getBytes(UTF_8));
    }

    /**
     * Decodes a UTF-8 byte string to Unicode text. Returns the input unchanged if it is not valid
     * UTF-8.
     */
    public static String decodeUtf8(String bytes) {
        String unicode = new String(bytes.getBytes(ISO_8859_1), UTF_8);
        return encodeUtf8(unicode).equals(bytes) ? unicode : bytes;
    }
}
