package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;

/**
 * Tokenizer for a line from which comments and parameters have been removed. Braces separate tokens
 * even without whitespace, and quotes may start inside a token.
 */
final class Tokenizer {

    private final SourceText line;
    private final Diagnostics diagnostics;
    private final List<Token> tokens = new ArrayList<>();

    private Tokenizer(SourceText line, Diagnostics diagnostics) {
        this.line = line;
        this.diagnostics = diagnostics;
    }

    static List<Token> tokens(SourceText line, Diagnostics diagnostics) {
        return new Tokenizer(line, diagnostics).run();
    }

    private List<Token> run() {
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at);
            if (SourceText.isBlank(c)) {
                at++;
            } else if (c == '{') {
                tokens.add(new Token.Open(line.position(at++)));
            } else if (c == '}') {
                tokens.add(new Token.Close(line.position(at++)));
            } else {
                at = word(at);
            }
        }
        return tokens;
    }

    private int word(int from) {
        StringBuilder plain = new StringBuilder();
        boolean quoted = false;
        int at = from;
        while (at < line.length() && !isDelimiter(line.charAt(at))) {
            char c = line.charAt(at);
            if (c == '"' || c == '\'') {
                quoted = true;
                int end = endOfQuote(line.text(), at);
                if (end < 0) {
                    diagnostics.warning(
                            line.position(at), 1, "unterminated quote", "end the text with " + c);
                    end = line.length();
                }
                plain.append(line.text(), at + 1, end);
                at = end + 1;
            } else if (c == '$' && at + 1 < line.length() && line.charAt(at + 1) == '{') {
                at = undefined(at, plain);
            } else if (c == '\\' && at + 1 < line.length()) {
                plain.append(c).append(line.charAt(at + 1));
                at += 2;
            } else {
                plain.append(c);
                at++;
            }
        }
        int to = Math.min(at, line.length());
        ConfigToken word =
                new ConfigToken(
                        plain.toString(), quoted, line.position(from), line.width(from, to));
        tokens.add(new Token.Text(new Term(word, Escapes.decode(word.text()))));
        return to;
    }

    /** Reports an undefined parameter, whose braces would otherwise be parsed as a block. */
    private int undefined(int from, StringBuilder plain) {
        int close = line.text().indexOf('}', from);
        int to = close < 0 ? line.length() : close + 1;
        String reference = line.text().substring(from, to);
        diagnostics.warning(
                line.position(from),
                line.width(from, to),
                "no parameter %s is defined here".formatted(reference),
                "define it above with $NAME=VALUE, or put the text in quotes if it is"
                        + " meant literally");
        plain.append(reference);
        return to;
    }

    private static boolean isDelimiter(char c) {
        return SourceText.isBlank(c) || c == '{' || c == '}';
    }

    /**
     * Returns the index of the closing quote for the one at {@code from}, or -1 if there is none.
     */
    static int endOfQuote(String text, int from) {
        char quote = text.charAt(from);
        for (int i = from + 1; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == quote) {
                return i;
            }
        }
        return -1;
    }
}
