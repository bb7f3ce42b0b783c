package io.aplomb.cache.vcl.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.cache.vcl.syntax.Token.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * A cursor over the tokens of a program, with its {@code include} and {@code vcl} statements
 * resolved.
 */
final class Tokens {
    /** Bounds the recursion of the parser and of the interpreter, which runs on an event loop. */
    private static final int MAX_NESTING = 100;

    /** Bounds the work caused by files that include each other several times. */
    private static final int MAX_FILES = 10_000;

    private final SourceFile.Finder finder;
    private final Diagnostics diagnostics;
    private final List<Token> tokens = new ArrayList<>();
    private final List<SourceFile> files = new ArrayList<>();
    private final Deque<String> including = new ArrayDeque<>();
    private int programVersion = 41;
    private int at;
    private int nesting;

    Tokens(SourceFile main, SourceFile.Finder finder, Diagnostics diagnostics) {
        this.finder = finder;
        this.diagnostics = diagnostics;
        tokens.add(expand(main, 40));
    }

    List<SourceFile> files() {
        return List.copyOf(files);
    }

    int version() {
        return programVersion;
    }

    /** Appends the tokens of a file and returns its end token. */
    private Token expand(SourceFile file, int inheritedVersion) {
        files.add(file);
        diagnostics.source(file.name(), List.of(file.text().split("\r?\n", -1)));
        List<Token> raw = Lexer.tokens(file);
        int version = startsVersion(raw, 0) ? version(raw.get(1)) : inheritedVersion;
        if (including.isEmpty()) {
            programVersion = version;
            if (!startsVersion(raw, 0)) {
                diagnostics.notice(
                        raw.getFirst().position(),
                        0,
                        "the file has no version line, and is read as 'vcl 4.0;'");
            }
        }
        including.push(file.name());
        int i = 0;
        while (raw.get(i).kind() != Kind.END) {
            Token token = raw.get(i);
            if (startsVersion(raw, i)) {
                version = version(raw.get(i + 1));
                i = afterSemicolon(raw, i + 2);
            } else if (token.is("include") && (i == 0 || !raw.get(i - 1).is("."))) {
                i = include(raw, i + 1, version);
            } else {
                tokens.add(new Token(token.kind(), token.text(), token.position(), version));
                i++;
            }
        }
        including.pop();
        return raw.getLast();
    }

    private static boolean startsVersion(List<Token> raw, int i) {
        return raw.get(i).is("vcl")
                && (raw.get(i + 1).kind() == Kind.REAL || raw.get(i + 1).kind() == Kind.INTEGER);
    }

    private int version(Token number) {
        int version =
                switch (number.text()) {
                    case "4.0" -> 40;
                    case "4.1" -> 41;
                    default ->
                            throw number.error(
                                    "VCL version " + number.text() + " is not supported",
                                    "write 'vcl 4.1;' or 'vcl 4.0;'");
                };
        if (version > programVersion) {
            throw number.error(
                    "this version is higher than that of the main file",
                    "start the main file with 'vcl 4.1;'");
        }
        return version;
    }

    private int include(List<Token> raw, int from, int version) {
        boolean flagged =
                (raw.get(from).is("+") || raw.get(from).is("-")) && raw.get(from + 1).is("glob");
        int i = flagged ? from + 2 : from;
        Token name = raw.get(i);
        if (name.kind() != Kind.STRING) {
            throw name.error("expected a file name in quotes, found " + name.describe());
        }
        int next = afterSemicolon(raw, i + 1);
        List<SourceFile> found =
                finder.find(name.text(), name.position().file(), flagged && raw.get(from).is("+"));
        if (found.isEmpty()) {
            throw name.error(
                    "cannot read '" + name.text() + "'",
                    "a name that starts with ./ is relative to this file; other relative names are looked up in vcl_path");
        }
        for (SourceFile file : found) {
            if (including.contains(file.name())) {
                throw name.error("'" + file.name() + "' includes itself");
            }
            if (including.size() >= MAX_NESTING || files.size() >= MAX_FILES) {
                throw name.error(
                        "too many included files: the limits are %d files and %d levels"
                                .formatted(MAX_FILES, MAX_NESTING));
            }
            expand(file, version);
        }
        return next;
    }

    private static int afterSemicolon(List<Token> raw, int i) {
        if (!raw.get(i).is(";")) {
            throw raw.get(i).error("expected ';', found " + raw.get(i).describe());
        }
        return i + 1;
    }

    Token peek() {
        return tokens.get(at);
    }

    Token peekSecond() {
        return tokens.get(Math.min(at + 1, tokens.size() - 1));
    }

    Token take() {
        Token token = peek();
        at = Math.min(at + 1, tokens.size() - 1);
        return token;
    }

    boolean accept(String spelling) {
        boolean found = peek().is(spelling);
        if (found) {
            at++;
        }
        return found;
    }

    Token expect(String spelling) {
        if (!peek().is(spelling)) {
            throw peek().error(
                            "expected '" + spelling + "', found " + peek().describe(),
                            spelling.equals(";") && peek().kind() == Kind.STRING
                                    ? "strings are joined with +"
                                    : null);
        }
        return take();
    }

    Token expect(Kind kind, String what) {
        if (peek().kind() != kind) {
            throw peek().error("expected " + what + ", found " + peek().describe());
        }
        return take();
    }

    /** Parses a nested construct, within the limit on nesting. */
    <T> T nested(Supplier<T> parser) {
        if (++nesting > MAX_NESTING) {
            throw peek().error("more than " + MAX_NESTING + " levels of nesting");
        }
        T result = parser.get();
        nesting--;
        return result;
    }
}
