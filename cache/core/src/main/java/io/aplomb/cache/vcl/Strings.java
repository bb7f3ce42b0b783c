package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.base.hash.Digest;
import org.jspecify.annotations.Nullable;

/** Operations on VCL strings, which are byte strings held as ISO-8859-1. */
public final class Strings {
    /**
     * Bounds what a client can make VCL build, as Varnish's workspace does. It leaves room for an
     * error page that is read from a file.
     */
    private static final int MAX_CHARS = 4 << 20;

    private Strings() {}

    static String bounded(StringBuilder text) {
        checkLength(text);
        return text.toString();
    }

    static void checkLength(StringBuilder text) {
        if (text.length() > MAX_CHARS) {
            throw new VclFailure("a string is longer than " + MAX_CHARS + " bytes");
        }
    }

    /** Changes the case of ASCII letters only, which keeps UTF-8 sequences intact. */
    static String changeCase(String text, boolean upper) {
        char[] chars = text.toCharArray();
        char first = upper ? 'a' : 'A';
        for (int i = 0; i < chars.length; i++) {
            if (chars[i] >= first && chars[i] < first + 26) {
                chars[i] = (char) (chars[i] ^ 0x20);
            }
        }
        return new String(chars);
    }

    /** Compares as Varnish does: an unset string is greater than, and never equal to, any other. */
    static int compare(@Nullable String left, @Nullable String right) {
        return left == null || right == null ? 1 : left.compareTo(right);
    }

    public static byte[] sha256(String text) {
        return Digest.SHA_256.of(text.getBytes(ISO_8859_1));
    }
}
