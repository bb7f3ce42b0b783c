package io.aplomb.vip.virtualserver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.Bytes;
import io.aplomb.base.regex.RegexEngine;
import io.aplomb.base.regex.RegexEngine.Effort;
import io.aplomb.base.regex.RegexEngine.LimitException;
import io.aplomb.linux.pcre.Pcre2Engine;
import io.aplomb.vip.model.Checker.Page;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.PatternSyntaxException;

/** The {@code regex} of a page check, which PCRE2 matches as in keepalived. Thread-safe. */
final class PagePattern {
    private static final RegexEngine ENGINE = new Pcre2Engine();

    private final Page page;
    private final RegexEngine.Program program;

    private PagePattern(Page page, String expression) {
        this.page = page;
        this.program = ENGINE.compile(new String(expression.getBytes(UTF_8), ISO_8859_1), false);
    }

    /**
     * Compiles a page's expression. Returns empty if it has none, or one with a {@link #problem}.
     */
    static Optional<PagePattern> of(Page page) {
        return Optional.ofNullable(page.pattern())
                .filter(_ -> problem(page).isEmpty())
                .map(expression -> new PagePattern(page, expression));
    }

    /** Returns the reason why a page's expression cannot be used, if any. */
    static Optional<String> problem(Page page) {
        String expression = page.pattern();
        if (expression == null) {
            return Optional.empty();
        }
        if (!ENGINE.isAvailable()) {
            return Optional.of("libpcre2-8 is not installed");
        }
        try {
            var _ = new PagePattern(page, expression);
            return Optional.empty();
        } catch (PatternSyntaxException invalid) {
            return Optional.of(invalid.getDescription() + " in " + expression);
        }
    }

    RealServerCheck.Result evaluate(Bytes body) {
        try {
            boolean found = isIn(new String(body.toArray(), ISO_8859_1));
            return new RealServerCheck.Result(
                    found != page.patternMustNotMatch(),
                    found ? "the pattern is in the body" : "the pattern is not in the body",
                    OptionalInt.empty());
        } catch (LimitException e) {
            return RealServerCheck.Result.failed("the search for the pattern takes too long");
        }
    }

    private boolean isIn(String text) throws LimitException {
        if (page.fromOffset() > text.length()) {
            return false;
        }
        int[] match;
        try {
            match = program.search(text, (int) page.fromOffset(), Effort.LOW);
        } catch (LimitException e) {
            match = program.search(text, (int) page.fromOffset(), Effort.HIGH);
        }
        return match != null && (page.toOffset() < 0 || match[0] <= page.toOffset());
    }
}
