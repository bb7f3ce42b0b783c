package io.aplomb.balancer.protocol.http2;

import io.netty.util.AsciiString;
import java.util.regex.Pattern;

/** Set of allowed bytes, as a lookup table. Immutable. */
final class CharacterClass {

    /**
     * The token characters (RFC 9110 section 5.6.2) without upper-case letters, for the start of a
     * regex character class.
     */
    static final String TOKEN = "-!#$%&'*+.^_`|~0-9a-z";

    private final boolean[] allowed = new boolean[256];

    /** Creates the set from a regex character class. */
    CharacterClass(String characterClass) {
        Pattern pattern = Pattern.compile(characterClass);
        for (int value = 0; value < allowed.length; value++) {
            allowed[value] = pattern.matcher(Character.toString(value)).matches();
        }
    }

    /** Returns whether the text is non-empty and contains only allowed bytes. */
    boolean matchesAll(AsciiString text) {
        byte[] bytes = text.array();
        int end = text.arrayOffset() + text.length();
        for (int i = text.arrayOffset(); i < end; i++) {
            if (!allowed[bytes[i] & 0xff]) {
                return false;
            }
        }
        return !text.isEmpty();
    }
}
