package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Word;

/** Lexical token of an nginx configuration. */
sealed interface Token {

    SourcePosition position();

    /** A name or an argument. */
    record Text(Word word) implements Token {
        @Override
        public SourcePosition position() {
            return word.position();
        }
    }

    /** One of {@code ; { }}. */
    record Mark(char character, SourcePosition position) implements Token {}
}
