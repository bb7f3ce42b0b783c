package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.SourcePosition;

/** Lexical token of a line. */
sealed interface Token {

    SourcePosition position();

    /** Keyword or argument. */
    record Text(Term term) implements Token {
        @Override
        public SourcePosition position() {
            return term.word().position();
        }
    }

    /** Opening brace. */
    record Open(SourcePosition position) implements Token {}

    /** Closing brace. */
    record Close(SourcePosition position) implements Token {}
}
