package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.InvalidValueException;
import io.aplomb.balancer.haproxy.value.SizeValue;

/** Parser for integers that are part of a token. */
final class BoundedIntegers {

    /** The result of {@link #integer} for invalid text. */
    static final int NONE = -1;

    private BoundedIntegers() {}

    /**
     * Parses a decimal number, or returns {@link #NONE} if it is invalid or out of bounds. The
     * lower bound must not be negative.
     */
    static int integer(String text, int min, int max) {
        try {
            return (int) SizeValue.parseInteger(text, min, max);
        } catch (InvalidValueException _) {
            return NONE;
        }
    }
}
