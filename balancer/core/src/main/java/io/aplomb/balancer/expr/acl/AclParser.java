package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.Word;
import io.aplomb.balancer.expr.parser.SampleParser;
import io.aplomb.balancer.expr.pattern.BadPatternException;
import io.aplomb.balancer.expr.pattern.IntegerOperator;
import io.aplomb.balancer.expr.pattern.MatchMethod;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.pattern.PatternView;
import io.aplomb.balancer.expr.pattern.RangeIndex;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiler for an ACL criterion: expression, flags, operator and patterns (manual section 7.1). */
public final class AclParser {

    private final SampleParser samples;

    /** Creates a parser that uses {@code samples} for expressions and pattern files. */
    public AclParser(SampleParser samples) {
        this.samples = samples;
    }

    /** Returns whether the name is a valid ACL name. */
    public static boolean isName(String name) {
        return !name.isEmpty()
                && name.chars()
                        .allMatch(
                                c ->
                                        (c < 128 && Character.isLetterOrDigit(c))
                                                || "-_.:".indexOf(c) >= 0);
    }

    /** Compiles a criterion. @param words the tokens, starting with the expression @return the criterion, or null after reporting an error */
    public @Nullable Criterion parse(List<Word> words, SourcePosition position, Diagnostics out) {
        if (words.isEmpty()) {
            out.error(position, 0, "missing ACL criterion");
            return null;
        }
        Compilation compilation = new Compilation(words, out);
        return compilation.expression() && compilation.flags() && compilation.patterns()
                ? compilation.finished()
                : null;
    }

    private final class Compilation {
        private final List<Word> words;
        private final Diagnostics out;
        private final List<PatternView> views = new ArrayList<>();
        private @Nullable SampleExpression expression;
        private @Nullable MatchMethod method;
        private boolean ignoreCase;
        private boolean mapFiles;
        private boolean resolves = true;
        private boolean patternsSeen;
        private int id = -1;
        private boolean flagsEnded;
        private int at = 1;

        Compilation(List<Word> words, Diagnostics out) {
            this.words = words;
            this.out = out;
        }

        /** Parses the first token: a fetch, or a derived keyword that implies a matching method. */
        boolean expression() {
            Word word = words.getFirst();
            String text = word.text();
            int end = 0;
            while (end < text.length() && text.charAt(end) != '(' && text.charAt(end) != ',') {
                end++;
            }
            AclKeywords.Derivative derivative = AclKeywords.find(text.substring(0, end));
            String compiled = derivative == null ? text : derivative.fetch() + text.substring(end);
            expression = samples.read(compiled, word.position(), out);
            if (expression == null) {
                return false;
            }
            // With converters, the last output type decides the method instead of the derived
            // keyword.
            method =
                    derivative != null && !expression.hasConverters()
                            ? derivative.method()
                            : MatchMethod.defaultFor(expression.outputType());
            return true;
        }

        boolean flags() {
            while (at < words.size() && words.get(at).text().startsWith("-")) {
                Word flag = words.get(at++);
                switch (flag.text()) {
                    case "--" -> {
                        flagsEnded = true;
                        return true;
                    }
                    case "-i" -> ignoreCase = true;
                    case "-n" -> resolves = false;
                    case "-M" -> mapFiles = true;
                    case "-m", "-f", "-u" -> {
                        if (!flagWithValue(flag)) {
                            return false;
                        }
                    }
                    default -> {
                        out.error(
                                flag.position(),
                                flag.text().length(),
                                "'%s' is not a valid ACL option. Please use '--' before any pattern beginning with a '-'"
                                        .formatted(flag.text()));
                        return false;
                    }
                }
            }
            return true;
        }

        private boolean flagWithValue(Word flag) {
            if (at == words.size()) {
                out.error(flag.position(), 2, "missing value after '" + flag.text() + "'");
                return false;
            }
            Word value = words.get(at++);
            return switch (flag.text()) {
                case "-m" -> method(flag, value);
                case "-f" -> file(value);
                default -> number(value);
            };
        }

        private boolean method(Word flag, Word value) {
            if (patternsSeen) {
                out.error(
                        flag.position(),
                        2,
                        "'-m' must only be specified before patterns and files");
                return false;
            }
            MatchMethod wanted = MatchMethod.of(value.text());
            if (wanted == null) {
                List<String> known =
                        Arrays.stream(MatchMethod.values()).map(MatchMethod::word).toList();
                String message = "unknown matching method '" + value.text() + "'";
                int width = value.text().length();
                Suggestions.nearest(value.text(), known)
                        .ifPresentOrElse(
                                near ->
                                        out.error(
                                                value.position(),
                                                width,
                                                message,
                                                "did you mean '" + near + "'?"),
                                () -> out.error(value.position(), width, message));
                return false;
            }
            SampleType type = type();
            if (!wanted.accepts(type)) {
                out.error(
                        value.position(),
                        value.text().length(),
                        "matching method '%s' cannot be used with fetch keyword '%s' (%s)"
                                .formatted(value.text(), words.getFirst().text(), type.label()));
                return false;
            }
            method = wanted;
            return true;
        }

        private boolean number(Word value) {
            if (!value.text().matches("\\d{1,9}")) {
                out.error(value.position(), value.text().length(), "-u takes a number");
                return false;
            }
            id = Integer.parseInt(value.text());
            return true;
        }

        private boolean file(Word value) {
            if (!methodKnown() || method == null) {
                return false;
            }
            try {
                SourcePosition user = words.getFirst().position();
                PatternSet set = samples.patterns().ofAcl(value.text(), mapFiles, user);
                if (set == null) {
                    out.error(
                            value.position(),
                            value.text().length(),
                            "failed to open pattern file <" + value.text() + ">");
                    return false;
                }
                set.entries(0).forEach(entry -> resolve(set, entry.pattern()));
                views.add(set.view(method, ignoreCase, null));
                patternsSeen = true;
                return true;
            } catch (BadPatternException wrong) {
                SourcePosition where =
                        wrong.line() == 0
                                ? value.position()
                                : new SourcePosition(value.text(), wrong.line(), 1);
                out.error(where, 0, wrong.reason());
                return false;
            }
        }

        boolean patterns() {
            if (!methodKnown() || method == null) {
                return false;
            }
            Word first = words.getFirst();
            PatternSet set = samples.patterns().written(first.text(), id, first.position());
            IntegerOperator operator = null;
            try {
                views.add(set.view(method, ignoreCase, null));
            } catch (BadPatternException impossible) {
                throw new IllegalStateException("an empty set has no patterns", impossible);
            }
            while (at < words.size()) {
                Word word = words.get(at++);
                IntegerOperator found = takesOperators() ? IntegerOperator.of(word.text()) : null;
                if (found != null) {
                    operator = found;
                } else if (!add(set, word, operator)) {
                    return false;
                }
            }
            set.loaded();
            return !method.takesNoPattern()
                    || patternsSeen
                    || add(set, new Word("", first.position()), null);
        }

        private void resolve(PatternSet set, String pattern) {
            if (resolves && method == MatchMethod.IP) {
                set.resolve(pattern, samples.patterns().resources());
            }
        }

        private boolean takesOperators() {
            return method == MatchMethod.INT
                    || method == MatchMethod.LEN
                    || method == MatchMethod.VERSION;
        }

        private boolean methodKnown() {
            if (method != null) {
                return true;
            }
            Word first = words.getFirst();
            out.error(
                    first.position(),
                    first.text().length(),
                    ("matching method must be specified first (using '-m') when using a sample"
                                    + " fetch of this type ('%s')")
                            .formatted(type().label()));
            return false;
        }

        private boolean add(PatternSet set, Word word, @Nullable IntegerOperator operator) {
            resolve(set, word.text());
            try {
                set.add(
                        operator == null
                                ? word.text()
                                : RangeIndex.range(operator, word.text(), measure()),
                        null);
                patternsSeen = true;
                return true;
            } catch (BadPatternException wrong) {
                out.error(word.position(), word.text().length(), wrong.reason());
                return false;
            }
        }

        private RangeIndex.Measure measure() {
            return method == MatchMethod.VERSION
                    ? RangeIndex.Measure.VERSION
                    : RangeIndex.Measure.NUMBER;
        }

        private SampleType type() {
            return expression == null ? SampleType.ANY : expression.outputType();
        }

        @Nullable Criterion finished() {
            if (expression == null || method == null) {
                return null;
            }
            if (!patternsSeen && !flagsEnded) {
                Word word = words.getFirst();
                out.warning(
                        word.position(),
                        word.text().length(),
                        "no pattern to match against were provided, so this ACL will never match",
                        "use '-m found' to test for existence, or '--' if this is intended");
            }
            return new Criterion(expression, method, views, id);
        }
    }
}
