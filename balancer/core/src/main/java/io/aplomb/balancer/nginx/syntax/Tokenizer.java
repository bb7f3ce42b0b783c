package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/** Tokenizer that follows nginx's ngx_conf_read_token. Whitespace, semicolons and opening braces end a token; a quoted token ends at the matching quote; a hash starts a comment only at the start of a token; and braces around a variable name are part of the token. */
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
        SourcePosition begin = position();
        int start = at;
        StringBuilder word = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '$' && peek(1) == '{') {
                word.append("${");
                next();
                next();
            } else if (isBlank(c) || c == ';' || c == '{') {
                break;
            } else if (c == '\\') {
                escaped(word);
            } else {
                word.append(c);
                next();
            }
        }
        add(word, false, begin, start);
    }

    private void quoted(char quote) {
        SourcePosition begin = position();
        int start = at;
        StringBuilder word = new StringBuilder();
        next();
        while (at < text.length() && text.charAt(at) != quote) {
            if (text.charAt(at) == '\\') {
                escaped(word);
            } else {
                word.append(text.charAt(at));
                next();
            }
        }
        if (at == text.length()) {
            diagnostics.error(begin, 1, "this quote is not closed", "add " + quote);
            return;
        }
        next();
        add(word, true, begin, start);
        char after = peek(0);
        if (after != END && !isBlank(after) && ";{)".indexOf(after) < 0) {
            diagnostics.error(
                    position(),
                    1,
                    "unexpected '%s' after a quote".formatted(after),
                    "put the quotes around the whole word");
        }
    }

    /** Handles a backslash. It is kept, for regular expressions, unless it starts one of the known escapes. */
    private void escaped(StringBuilder word) {
        char c = peek(1);
        switch (c) {
            case '"', '\'', '\\' -> word.append(c);
            case 't' -> word.append('\t');
            case 'r' -> word.append('\r');
            case 'n' -> word.append('\n');
            case END -> word.append('\\');
            default -> word.append('\\').append(c);
        }
        next();
        if (at < text.length()) {
            next();
        }
    }

    private void add(StringBuilder word, boolean quoted, SourcePosition begin, int start) {
        int width = line == begin.line() ? at - start : 1;
        tokens.add(new Token.Text(new Word(word.toString(), quoted, begin, width)));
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
