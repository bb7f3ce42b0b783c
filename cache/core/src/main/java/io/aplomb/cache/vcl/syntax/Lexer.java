package io.aplomb.cache.vcl.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.cache.vcl.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Splits one VCL file into tokens. */
final class Lexer {
    private static final List<String> PAIRS =
            List.of(
                    "==", "!=", "<=", ">=", "&&", "||", "!~", "+=", "-=", "*=", "/=", "++", "--",
                    "<<", ">>");
    private static final String SINGLES = "{}()*+-/%><=;!&.|~,";

    /** Numbers have the limits of RFC 8941, section 3.3. */
    private static final int MAX_INTEGER_DIGITS = 15;

    private static final int MAX_WHOLE_DIGITS = 12;
    private static final int MAX_FRACTION_DIGITS = 3;

    private final String file;
    private final String text;
    private final List<Token> tokens = new ArrayList<>();
    private int at;
    private int line = 1;
    private int lineStart;

    private Lexer(SourceFile source) {
        file = source.name();
        text = source.text();
    }

    /** Returns the tokens of the file, the last of which is {@link Kind#END}. */
    static List<Token> tokens(SourceFile source) {
        Lexer lexer = new Lexer(source);
        while (lexer.at < lexer.text.length()) {
            lexer.next();
        }
        lexer.tokens.add(lexer.here(Kind.END, ""));
        return lexer.tokens;
    }

    private void next() {
        char c = text.charAt(at);
        if (c == ' ' || c == '\t' || c == '\r' || c == '\n') {
            advanceTo(at + 1);
        } else if (c == '#' || text.startsWith("//", at)) {
            int end = text.indexOf('\n', at);
            advanceTo(end < 0 ? text.length() : end);
        } else if (text.startsWith("/*", at)) {
            blockComment();
        } else if (text.startsWith("C{", at)) {
            throw here(Kind.SYMBOL, "C{")
                    .error(
                            "inline C is not supported",
                            "use VCL and its modules, such as std.getenv() or std.fileread()");
        } else if (text.startsWith("{\"", at)) {
            delimited(Kind.STRING, "{\"", "\"}");
        } else if (text.startsWith("\"\"\"", at)) {
            delimited(Kind.STRING, "\"\"\"", "\"\"\"");
        } else if (c == '"') {
            delimited(Kind.STRING, "\"", "\"");
        } else if (c == ':') {
            delimited(Kind.BLOB, ":", ":");
        } else if (isLetter(c)) {
            add(Kind.NAME, skip(at, d -> isLetter(d) || isDigit(d) || d == '_' || d == '-'));
        } else if (isDigit(c)) {
            number();
        } else {
            symbol(c);
        }
    }

    private void blockComment() {
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
            throw here(Kind.SYMBOL, "/*").error("this comment is not closed", "end it with */");
        }
        int nested = text.indexOf("/*", at + 2);
        if (nested >= 0 && nested < end) {
            advanceTo(nested);
            throw here(Kind.SYMBOL, "/*")
                    .error("a comment cannot contain /*", "use # for the outer comment");
        }
        advanceTo(end + 2);
    }

    private void delimited(Kind kind, String open, String close) {
        int end = text.indexOf(close, at + open.length());
        String content = end < 0 ? "" : text.substring(at + open.length(), end);
        boolean multiline = content.indexOf('\n') >= 0 || content.indexOf('\r') >= 0;
        if (end < 0 || (open.length() == 1 && multiline)) {
            throw here(Kind.SYMBOL, open)
                    .error(
                            "this " + (kind == Kind.BLOB ? "blob" : "string") + " is not closed",
                            "end it with " + close + "; only {\"...\"} may span lines");
        }
        if (content.indexOf(0) >= 0) {
            throw here(Kind.SYMBOL, open).error("a string cannot contain a NUL byte");
        }
        tokens.add(here(kind, content));
        advanceTo(end + close.length());
    }

    private void number() {
        int whole = skip(at, Lexer::isDigit);
        boolean real = text.startsWith(".", whole);
        int end = real ? skip(whole + 1, Lexer::isDigit) : whole;
        if (whole - at > (real ? MAX_WHOLE_DIGITS : MAX_INTEGER_DIGITS)
                || end - whole - 1 > MAX_FRACTION_DIGITS) {
            throw here(Kind.REAL, text.substring(at, end))
                    .error(
                            "this number has too many digits",
                            "an integer has at most 15; a real has 12, and 3 after the point");
        }
        add(real ? Kind.REAL : Kind.INTEGER, end);
    }

    private void symbol(char c) {
        if (PAIRS.stream().anyMatch(pair -> text.startsWith(pair, at))) {
            add(Kind.SYMBOL, at + 2);
        } else if (SINGLES.indexOf(c) >= 0) {
            add(Kind.SYMBOL, at + 1);
        } else {
            throw here(Kind.SYMBOL, " ")
                    .error(
                            "unexpected character (code %d)".formatted((int) c),
                            c == '\'' ? "strings are enclosed in double quotes" : null);
        }
    }

    private void add(Kind kind, int end) {
        tokens.add(here(kind, text.substring(at, end)));
        at = end;
    }

    private Token here(Kind kind, String spelling) {
        return new Token(kind, spelling, new SourcePosition(file, line, at - lineStart + 1), 0);
    }

    private int skip(int from, IntPredicate accepted) {
        int end = from;
        while (end < text.length() && accepted.test(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private void advanceTo(int end) {
        for (; at < end; at++) {
            if (text.charAt(at) == '\n') {
                line++;
                lineStart = at + 1;
            }
        }
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }
}
