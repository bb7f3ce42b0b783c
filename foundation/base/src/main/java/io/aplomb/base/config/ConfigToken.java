package io.aplomb.base.config;

import io.aplomb.base.SourcePosition;

/**
 * One token of a configuration line, with quotes and escapes resolved.
 *
 * @param text the text; in HAProxy's language, one char per byte
 * @param quoted whether any part of it was quoted
 * @param position the position of its first character in the source, including a quote
 * @param width its length in the source, in characters
 */
public record ConfigToken(String text, boolean quoted, SourcePosition position, int width) {

    /** Returns whether the token equals the given text. */
    public boolean is(String other) {
        return text.equals(other);
    }

    @Override
    public String toString() {
        return text;
    }
}
