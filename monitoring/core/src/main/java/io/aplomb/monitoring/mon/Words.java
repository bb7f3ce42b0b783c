package io.aplomb.monitoring.mon;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/** Tokenizer for a mon.cf line, with shell quoting as in Perl's Text::ParseWords. */
final class Words {

    private final LogicalLine line;
    private final String text;
    private int at;

    private Words(LogicalLine line, int from) {
        this.line = line;
        this.text = line.text();
        this.at = from;
    }

    /** Returns the tokens from an offset. @throws Refusal for an unterminated quote */
    static List<Word> of(LogicalLine line, int from) throws Refusal {
        Words words = new Words(line, from);
        List<Word> all = new ArrayList<>();
        words.skipSpace();
        while (words.at < words.text.length()) {
            all.add(words.next());
            words.skipSpace();
        }
        return all;
    }

    private void skipSpace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private Word next() throws Refusal {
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
        return new Word(word.toString(), quoted, line.position(start), at - start);
    }

    private void quoted(char quote, StringBuilder word) throws Refusal {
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
            throw new Refusal(
                    Diagnostic.error(opening, "unterminated quote")
                            .suggesting("write a second " + quote + " where the word ends"));
        }
        at++;
    }
}
