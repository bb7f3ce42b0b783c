package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.balancer.haproxy.syntax.LexedLine.RawToken;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;

/** One line of a file, which maps byte indexes to displayed column positions. */
record SourceLine(String file, int number, String text, String displayed) {

    SourceLine(String file, int number, String text) {
        this(file, number, text, DisplayText.display(text));
    }

    SourcePosition position(int byteIndex) {
        return new SourcePosition(
                file, number, 1 + DisplayText.displayIndex(text, displayed, byteIndex));
    }

    ConfigToken toToken(RawToken token) {
        int start = DisplayText.displayIndex(text, displayed, token.start());
        int end = DisplayText.displayIndex(text, displayed, token.end());
        return new ConfigToken(
                token.text(),
                token.quoted(),
                new SourcePosition(file, number, start + 1),
                Math.max(1, end - start));
    }
}
