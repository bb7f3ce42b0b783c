package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;

/** Lexical token of an nginx configuration. */
sealed interface Token {

    SourcePosition position();

    /** A name or an argument. */
    record Text(ConfigToken value) implements Token {
        @Override
        public SourcePosition position() {
            return value.position();
        }
    }

    /** One of {@code ; { }}. */
    record Mark(char character, SourcePosition position) implements Token {}
}
