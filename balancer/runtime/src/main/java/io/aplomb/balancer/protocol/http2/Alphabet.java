package io.aplomb.balancer.protocol.http2;

import io.netty.util.AsciiString;
import java.util.regex.Pattern;

/** The octets that a text may have, as a table. Immutable. */
final class Alphabet {

    /** Those of a token (RFC 9110 section 5.6.2) but capitals, to begin a character class with. */
    static final String TOKEN = "-!#$%&'*+.^_`|~0-9a-z";

    private final boolean[] allowed = new boolean[256];

    /** From a character class of regular expressions. */
    Alphabet(String characterClass) {
        Pattern pattern = Pattern.compile(characterClass);
        for (int octet = 0; octet < allowed.length; octet++) {
            allowed[octet] = pattern.matcher(Character.toString(octet)).matches();
        }
    }

    /** Whether a text is not empty and has no other octets. */
    boolean covers(AsciiString text) {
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
