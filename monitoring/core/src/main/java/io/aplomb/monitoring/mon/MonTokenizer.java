package io.aplomb.monitoring.mon;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;

/** Tokenizer for a mon.cf line, with shell quoting as in Perl's Text::ParseWords. */
final class MonTokenizer {

    private final LogicalLine line;
    private final String text;
    private int at;

    private MonTokenizer(LogicalLine line, int from) {
        this.line = line;
        this.text = line.text();
        this.at = from;
    }

    /**
     * Returns the tokens from an offset.
     *
     * @throws InvalidLineException for an unterminated quote
     */
    static List<ConfigToken> of(LogicalLine line, int from) throws InvalidLineException {
        MonTokenizer tokenizer = new MonTokenizer(line, from);
        List<ConfigToken> all = new ArrayList<>();
        tokenizer.skipSpace();
        while (tokenizer.at < tokenizer.text.length()) {
            all.add(tokenizer.next());
            tokenizer.skipSpace();
        }
        return all;
    }

    private void skipSpace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private ConfigToken next() throws InvalidLineException {
        int start = at;
        boolean quoted = false;
        StringBuilder word = new StringBuilder();
        while (at < text.length() && !Character.isWhitespace(text.charAt(at))) {
            char c = text.charAt(at);
            if (c == '"' || c == '\'') {
                quoted = true;
                quoted(c, word);
            } else {
                at += c == '\\' && at + 1 < text.length() ? 1 : 0;
                word.append(text.charAt(at++));
            }
        }
        return new ConfigToken(word.toString(), quoted, line.position(start), at - start);
    }

    private void quoted(char quote, StringBuilder word) throws InvalidLineException {
        SourcePosition opening = line.position(at++);
        while (at < text.length() && text.charAt(at) != quote) {
            if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                // Inside single quotes a backslash is kept, but still escapes the closing quote.
                if (quote == '\'') {
                    word.append('\\');
                }
                at++;
            }
            word.append(text.charAt(at++));
        }
        if (at >= text.length()) {
            throw new InvalidLineException(
                    Diagnostic.error(opening, "unterminated quote")
                            .withSuggestion("write a second " + quote + " where the word ends"));
        }
        at++;
    }
}
