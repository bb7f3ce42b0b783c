package io.aplomb.balancer.haproxy.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of tokenizing one line.
 *
 * @param tokens the tokens, up to the error if there is one
 * @param error the error, or null
 */
record LexedLine(List<RawToken> tokens, @Nullable LexError error) {

    /** A token and its byte range in the line. The end is exclusive. */
    record RawToken(String text, boolean quoted, int start, int end) {}

    /** A tokenizing error and the byte index at which it occurs. */
    record LexError(String message, int index, @Nullable String advice) {}
}
