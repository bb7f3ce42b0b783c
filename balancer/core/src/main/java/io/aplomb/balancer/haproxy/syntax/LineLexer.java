package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.balancer.haproxy.syntax.LexedLine.LexError;
import io.aplomb.balancer.haproxy.syntax.LexedLine.RawToken;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tokenizer that splits a line exactly as HAProxy 2.6 does (manual sections 2.2 and 2.3).
 *
 * <p>Behaviour that the manual leaves open was determined by testing HAProxy:
 *
 * <ul>
 *   <li>a carriage return ends the line anywhere, even inside quotes;
 *   <li>a backslash before a character that has no escape is kept along with that character;
 *   <li>escapes mean the same inside and outside double quotes, except that {@code \$} is an escape
 *       only inside them;
 *   <li>an unset variable yields an empty token if the token contains nothing else;
 *   <li>an empty token ({@code ""}) is kept, except at the end of the line.
 * </ul>
 */
final class LineLexer {

    /** HAProxy's MAX_LINE_ARGS. */
    static final int MAX_TOKENS = 64;

    private final String line;
    private final Environment environment;
    private final List<RawToken> tokens = new ArrayList<>();
    private final StringBuilder current = new StringBuilder();
    private int index;
    private int tokenStart;
    private int quoteStart = -1;
    private char quote;
    private boolean quoted;
    private @Nullable LexError error;

    private LineLexer(String line, Environment environment) {
        this.line = line;
        this.environment = environment;
    }

    /** Tokenizes one line, which must not include its newline. */
    static LexedLine lex(String line, Environment environment) {
        LineLexer lexer = new LineLexer(line, environment);
        lexer.run();
        return new LexedLine(List.copyOf(lexer.tokens), lexer.error);
    }

    private void run() {
        skipBlanks();
        tokenStart = index;
        while (error == null && !atEnd()) {
            step(line.charAt(index));
        }
        if (error != null) {
            return;
        }
        if (quoteStart >= 0) {
            error = new LexError("unmatched quote", quoteStart, "close the quote on the same line");
            return;
        }
        if (!current.isEmpty()) {
            endToken(index);
        }
    }

    private boolean atEnd() {
        if (index >= line.length()) {
            return true;
        }
        char c = line.charAt(index);
        return c == '\r' || c == '\n' || c == 0 || (c == '#' && quoteStart < 0);
    }

    private void step(char c) {
        if ((c == '"' || c == '\'') && (quoteStart < 0 || quote == c)) {
            toggleQuote(c);
        } else if (c == '\\' && !in('\'')) {
            escape();
        } else if (isBlank(c) && quoteStart < 0) {
            endToken(index);
            skipBlanks();
            tokenStart = index;
        } else if (c == '$' && in('"')) {
            variable();
        } else {
            current.append(c);
            index++;
        }
    }

    private boolean in(char kind) {
        return quoteStart >= 0 && quote == kind;
    }

    private void toggleQuote(char kind) {
        quoted = true;
        quoteStart = quoteStart < 0 ? index : -1;
        quote = kind;
        index++;
    }

    private void escape() {
        char next = charAt(index + 1);
        switch (next) {
            case ' ', '\\', '#', '\'', '"' -> emitEscaped(next, 2);
            case 't' -> emitEscaped('\t', 2);
            case 'n' -> emitEscaped('\n', 2);
            case 'r' -> emitEscaped('\r', 2);
            case '$' -> emitEscaped(in('"') ? '$' : '\\', in('"') ? 2 : 1);
            case 'x' -> hexEscape();
            default -> emitEscaped('\\', 1);
        }
    }

    private void emitEscaped(char c, int lengthChars) {
        current.append(c);
        index += lengthChars;
    }

    private void hexEscape() {
        int high = hexDigit(charAt(index + 2));
        int low = hexDigit(charAt(index + 3));
        if (high < 0 || low < 0) {
            fail(
                    "truncated or invalid hexadecimal sequence",
                    index,
                    "write: \\x and two hexadecimal digits, or \\\\x for a backslash and an x");
            return;
        }
        emitEscaped((char) (high << 4 | low), 4);
    }

    private void variable() {
        int dollar = index;
        index++;
        boolean braces = charAt(index) == '{';
        if (braces) {
            index++;
        }
        int nameStart = index;
        if (!isNameStart(charAt(index))) {
            fail(
                    "forbidden first char in environment variable name",
                    index,
                    "write: \\$ for a dollar sign, or use single quotes");
            return;
        }
        do {
            index++;
        } while (isNamePart(charAt(index)));
        String name = line.substring(nameStart, index);
        boolean pseudo = name.charAt(0) == '.';
        String value = pseudo ? environment.pseudo(name) : environment.get(name);
        if (pseudo && value == null) {
            fail(
                    "unknown pseudo-variable '" + name + "'",
                    nameStart,
                    "known: .FILE .LINE .SECTION");
            return;
        }
        boolean expand = braces && charAt(index) == '[' && wordExpansion();
        if (braces && error == null) {
            value = closeBrace(dollar + 1, value);
        }
        if (error == null) {
            emitValue(value == null ? "" : value, expand);
        }
    }

    private boolean wordExpansion() {
        if (charAt(index + 1) != '*' || charAt(index + 2) != ']') {
            fail("truncated or invalid word expansion sequence", index, "write: \"${NAME[*]}\"");
            return false;
        }
        index += 3;
        return true;
    }

    /**
     * Consumes an optional {@code -default} and the closing brace, and returns the effective value.
     */
    private @Nullable String closeBrace(int brace, @Nullable String value) {
        int from = index;
        boolean hasDefault = charAt(index) == '-';
        int close = hasDefault ? line.indexOf('}', from) : from;
        if (charAt(close) != '}') {
            fail("unmatched brace in environment variable name", brace, "write: \"${NAME}\"");
            return null;
        }
        index = close + 1;
        return value == null && hasDefault ? line.substring(from + 1, close) : value;
    }

    private void emitValue(String value, boolean expand) {
        int at = 0;
        while (at < value.length()) {
            char c = value.charAt(at);
            if (!expand || !isBlank(c)) {
                current.append(c);
                at++;
                continue;
            }
            while (at < value.length() && isBlank(value.charAt(at))) {
                at++;
            }
            endToken(index);
            quoted = true;
        }
    }

    private void endToken(int end) {
        if (tokens.size() == MAX_TOKENS) {
            fail("too many words, the limit is " + MAX_TOKENS + " a line", tokenStart, null);
            return;
        }
        tokens.add(new RawToken(current.toString(), quoted, tokenStart, Math.max(end, tokenStart)));
        current.setLength(0);
        quoted = quoteStart >= 0;
    }

    private void fail(String message, int at, @Nullable String advice) {
        if (error == null) {
            error = new LexError(message, at, advice);
        }
    }

    private void skipBlanks() {
        while (index < line.length() && isBlank(line.charAt(index))) {
            index++;
        }
    }

    private char charAt(int at) {
        return at >= 0 && at < line.length() ? line.charAt(at) : 0;
    }

    /** Returns whether the character is whitespace according to C's isspace(), as in HAProxy. */
    private static boolean isBlank(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    private static boolean isNameStart(char c) {
        return c == '.' || c == '_' || isLetter(c);
    }

    private static boolean isNamePart(char c) {
        return c == '_' || isLetter(c) || (c >= '0' && c <= '9');
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static int hexDigit(char c) {
        return c < 0x80 ? Character.digit(c, 16) : -1;
    }
}
