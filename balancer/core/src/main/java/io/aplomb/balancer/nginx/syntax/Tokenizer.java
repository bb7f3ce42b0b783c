package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;

/**
 * Tokenizer that follows nginx's ngx_conf_read_token. Whitespace, semicolons and opening braces end
 * a token; a quoted token ends at the matching quote; a hash starts a comment only at the start of
 * a token; and braces around a variable name are part of the token.
 */
final class Tokenizer {

    private static final char END = '\0';

    private final String file;
    private final String text;
    private final Diagnostics diagnostics;
    private final List<Token> tokens = new ArrayList<>();
    private int at;
    private int line = 1;
    private int lineStart;

    private Tokenizer(String file, String text, Diagnostics diagnostics) {
        this.file = file;
        this.text = text;
        this.diagnostics = diagnostics;
    }

    static List<Token> read(String file, String text, Diagnostics diagnostics) {
        Tokenizer tokenizer = new Tokenizer(file, text, diagnostics);
        tokenizer.read();
        return tokenizer.tokens;
    }

    private void read() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (isBlank(c)) {
                next();
            } else if (c == '#') {
                while (at < text.length() && text.charAt(at) != '\n') {
                    next();
                }
            } else if (c == ';' || c == '{' || c == '}') {
                tokens.add(new Token.Mark(c, position()));
                next();
            } else if (c == '"' || c == '\'') {
                quoted(c);
            } else {
                plain();
            }
        }
    }

    private void plain() {
        SourcePosition startPosition = position();
        int start = at;
        StringBuilder current = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '$' && peek(1) == '{') {
                current.append("${");
                next();
                next();
            } else if (isBlank(c) || c == ';' || c == '{') {
                break;
            } else if (c == '\\') {
                escaped(current);
            } else {
                current.append(c);
                next();
            }
        }
        add(current, false, startPosition, start);
    }

    private void quoted(char quote) {
        SourcePosition startPosition = position();
        int start = at;
        StringBuilder current = new StringBuilder();
        next();
        while (at < text.length() && text.charAt(at) != quote) {
            if (text.charAt(at) == '\\') {
                escaped(current);
            } else {
                current.append(text.charAt(at));
                next();
            }
        }
        if (at == text.length()) {
            diagnostics.error(startPosition, 1, "this quote is not closed", "add " + quote);
            return;
        }
        next();
        add(current, true, startPosition, start);
        char after = peek(0);
        if (after != END && !isBlank(after) && ";{)".indexOf(after) < 0) {
            diagnostics.error(
                    position(),
                    1,
                    "unexpected '%s' after a quote".formatted(after),
                    "put the quotes around the whole word");
        }
    }

    /**
     * Handles a backslash. It is kept, for regular expressions, unless it starts one of the known
     * escapes.
     */
    private void escaped(StringBuilder current) {
        char c = peek(1);
        switch (c) {
            case '"', '\'', '\\' -> current.append(c);
            case 't' -> current.append('\t');
            case 'r' -> current.append('\r');
            case 'n' -> current.append('\n');
            case END -> current.append('\\');
            default -> current.append('\\').append(c);
        }
        next();
        if (at < text.length()) {
            next();
        }
    }

    private void add(
            StringBuilder current, boolean quoted, SourcePosition startPosition, int start) {
        int width = line == startPosition.line() ? at - start : 1;
        tokens.add(
                new Token.Text(new ConfigToken(current.toString(), quoted, startPosition, width)));
    }

    private char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : END;
    }

    private void next() {
        if (text.charAt(at) == '\n') {
            line++;
            lineStart = at + 1;
        }
        at++;
    }

    private SourcePosition position() {
        return new SourcePosition(file, line, at - lineStart + 1);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
