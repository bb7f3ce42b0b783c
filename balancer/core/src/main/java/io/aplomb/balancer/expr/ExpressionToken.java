package io.aplomb.balancer.expr;

import io.aplomb.base.SourcePosition;

/** One token of a configuration line, with quotes and escapes resolved, and its source position. */
public record ExpressionToken(String text, SourcePosition position) {

    /** Returns whether the token equals the given text. */
    public boolean is(String other) {
        return text.equals(other);
    }
}
