package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.balancer.haproxy.syntax.LexedLine.Token;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Word;

/** One line of a file, which maps byte indexes to displayed column positions. */
record SourceLine(String file, int number, String text, String displayed) {

    SourceLine(String file, int number, String text) {
        this(file, number, text, Octets.display(text));
    }

    SourcePosition position(int octetIndex) {
        return new SourcePosition(
                file, number, 1 + Octets.displayIndex(text, displayed, octetIndex));
    }

    Word word(Token token) {
        int start = Octets.displayIndex(text, displayed, token.start());
        int end = Octets.displayIndex(text, displayed, token.end());
        return new Word(
                token.text(),
                token.quoted(),
                new SourcePosition(file, number, start + 1),
                Math.max(1, end - start));
    }
}
