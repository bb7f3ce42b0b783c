package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.InvalidValueException;
import io.aplomb.balancer.haproxy.value.SizeValue;

/** Parser for integers that are part of a token. */
final class Numbers {

    /** The result of {@link #integer} for invalid text. */
    static final int NONE = -1;

    private Numbers() {}

    /** Parses a decimal number, or returns {@link #NONE} if it is invalid or out of bounds. The lower bound must not be negative. */
    static int integer(String text, int least, int most) {
        try {
            return (int) SizeValue.parseInteger(text, least, most);
        } catch (InvalidValueException _) {
            return NONE;
        }
    }
}
