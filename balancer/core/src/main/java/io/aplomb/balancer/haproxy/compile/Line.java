package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.balancer.haproxy.syntax.Statement.Modifier;
import io.aplomb.balancer.haproxy.value.InvalidValueException;
import io.aplomb.balancer.haproxy.value.SizeValue;
import io.aplomb.balancer.haproxy.value.TimeValue;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cursor over the tokens of one line, with value parsers and error reporting. Not thread-safe. */
final class Line {

    /** A number with a suffix that HAProxy ignores: {@code 10k}, {@code 5%}, {@code 1,000}. */
    private static final Pattern NUMBER_AND_TAIL = Pattern.compile("(\\d+)(?:[kKs%;]|,[\\d,]*)");

    /** A time with a suffix that HAProxy ignores: {@code 30sec}, {@code 1m30s}. */
    private static final Pattern TIME_AND_TAIL = Pattern.compile("(\\d+(?>us|ms|[smhd])).+");

    private final List<Word> words;
    private final Modifier modifier;
    private final Diagnostics diagnostics;
    private @Nullable Map<String, String> environment;
    private int next;

    Line(Statement statement, Diagnostics diagnostics) {
        this(statement.words(), statement.modifier(), diagnostics);
    }

    Line(List<Word> words, Modifier modifier, Diagnostics diagnostics) {
        this.words = words;
        this.modifier = modifier;
        this.diagnostics = diagnostics;
    }

    /** Sets the environment variables that addresses may use. Null disables expansion. */
    Line in(@Nullable Map<String, String> variables) {
        environment = variables;
        return this;
    }

    @Nullable Map<String, String> environment() {
        return environment;
    }

    /** Returns whether the directive is switched off by a {@code no} or {@code default} prefix. */
    boolean isModified() {
        return modifier != Modifier.NONE;
    }

    String modifierWord() {
        return modifier.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the first tokens joined by spaces, without the last one's parenthesized arguments. For example, {@code http-check set-var(check.x)} yields {@code http-check set-var}. */
    String leadingKeyword(int count) {
        String last = words.get(count - 1).text();
        int open = last.indexOf('(');
        String bare = open > 0 ? last.substring(0, open) : last;
        return words.stream()
                .limit(count - 1L)
                .map(word -> word.text() + " ")
                .collect(Collectors.joining("", "", bare));
    }

    /** Positions the cursor after the given number of tokens. */
    void startAfter(int count) {
        next = count;
    }

    Diagnostics diagnostics() {
        return diagnostics;
    }

    List<Word> words() {
        return words;
    }

    /** Returns the first token. */
    Word keyword() {
        return words.getFirst();
    }

    SourcePosition position() {
        return keyword().position();
    }

    boolean hasNext() {
        return next < words.size();
    }

    /** Returns the text of the next token without consuming it, or an empty string at the end. */
    String peek() {
        return hasNext() ? words.get(next).text() : "";
    }

    /** Consumes the next token. @param expected a description of the token, for the error if it is missing */
    Word take(String expected) throws Refusal {
        if (!hasNext()) {
            throw missing(expected);
        }
        return words.get(next++);
    }

    String text(String expected) throws Refusal {
        return take(expected).text();
    }

    /** Consumes the next token if it has this text. */
    boolean takeIf(String word) {
        if (hasNext() && words.get(next).is(word)) {
            next++;
            return true;
        }
        return false;
    }

    /** Returns the token consumed last. */
    Word last() {
        return words.get(Math.max(0, next - 1));
    }

    /** Moves back by one token. */
    void unread() {
        next--;
    }

    /** Returns the remaining tokens without consuming them. */
    List<Word> remaining() {
        return words.subList(next, words.size());
    }

    /** Consumes and returns the remaining tokens. */
    List<Word> rest() {
        List<Word> rest = words.subList(next, words.size());
        next = words.size();
        return rest;
    }

    /** Consumes the remaining tokens and joins them with spaces. */
    String restText(String expected) throws Refusal {
        if (!hasNext()) {
            throw missing(expected);
        }
        return rest().stream().map(Word::text).collect(Collectors.joining(" "));
    }

    /** Fails if any tokens remain. */
    void end() throws Refusal {
        if (hasNext()) {
            Word extra = words.get(next);
            throw error(
                    extra,
                    "unexpected '%s' after '%s'".formatted(extra.text(), words.get(next - 1)));
        }
    }

    /** Skips the remaining tokens with a warning, for directives where HAProxy ignores them. */
    void ignoreRest() {
        if (hasNext()) {
            Word extra = rest().getFirst();
            warning(
                    extra,
                    "the line is ignored from '%s' on".formatted(extra.text()),
                    "remove it, or put a value with blanks in quotes");
        }
    }

    private Word withoutTail(Word word, Pattern valueAndTail) {
        Matcher parts = valueAndTail.matcher(word.text());
        if (!parts.matches()) {
            return word;
        }
        warning(
                word,
                "'%s' is read as '%s', as HAProxy does".formatted(word.text(), parts.group(1)),
                "write that, if it is what you mean");
        return new Word(parts.group(1), false, word.position(), word.width());
    }

    /** Consumes the next token, which must be one of the choices. */
    String oneOf(String what, Collection<String> choices) throws Refusal {
        Word word = take(what + " (" + String.join(", ", choices) + ")");
        if (!choices.contains(word.text())) {
            throw unknown(word, what, choices);
        }
        return word.text();
    }

    /** Parses the next token as an integer within inclusive bounds. */
    int integer(String expected, int least, int most) throws Refusal {
        Word word = withoutTail(take(expected), NUMBER_AND_TAIL);
        return value(word, text -> (int) SizeValue.parseInteger(text, least, most));
    }

    /** Parses the next token as an integer that may be negative. */
    int signed(String expected) throws Refusal {
        return integer(expected, -Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Parses the next token as octal permission bits. */
    int octal(String expected) throws Refusal {
        Word word = take(expected);
        if (!word.text().matches("[0-7]{1,4}")) {
            throw error(word, "'%s' is not %s".formatted(word.text(), expected));
        }
        return Integer.parseInt(word.text(), 8);
    }

    /** Parses the next token as a time in milliseconds, which is also the default unit. */
    long timeMs(String expected) throws Refusal {
        return value(withoutTail(take(expected), TIME_AND_TAIL), TimeValue::parseMs);
    }

    /** Parses the next token as a time whose default unit is seconds. Returns milliseconds. */
    long timeInSecondsMs(String expected) throws Refusal {
        return value(
                withoutTail(take(expected), TIME_AND_TAIL), text -> TimeValue.parseMs(text, "s"));
    }

    /** Parses the next token as a size or count with an optional k, m or g suffix. */
    int size(String expected, int most) throws Refusal {
        Word word = take(expected);
        long size = value(word, SizeValue::parse);
        if (size > most) {
            throw error(
                    word, "'%s' is too large (maximum value is %d)".formatted(word.text(), most));
        }
        return (int) size;
    }

    /** Parses a token with a reader and converts any failure to an error on this line. */
    <T> T value(Word word, Reader<T> reader) throws Refusal {
        try {
            return reader.read(word.text());
        } catch (InvalidValueException wrong) {
            String advice = wrong.advice().orElse(null);
            throw advice == null
                    ? error(word, wrong.problem())
                    : error(word, wrong.problem(), advice);
        }
    }

    /** Parser for one kind of value. */
    @FunctionalInterface
    interface Reader<T> {
        T read(String text) throws InvalidValueException;
    }

    Refusal missing(String expected) {
        Word at = words.getLast();
        return error(at, "'%s' needs %s".formatted(at.text(), expected));
    }

    /** Returns an error for a token that is not among the known ones. */
    Refusal unknown(Word word, String what, Collection<String> known) {
        String message = "unknown %s '%s'".formatted(what, word.text());
        return Suggestions.nearest(word.text(), known)
                .map(near -> error(word, message, "did you mean '" + near + "'?"))
                .orElseGet(
                        () ->
                                known.size() > 12
                                        ? error(word, message)
                                        : error(
                                                word,
                                                message,
                                                "expected " + String.join(", ", known)));
    }

    Refusal error(Word at, String message) {
        return new Refusal(located(Diagnostic.error(at.position(), message), at));
    }

    Refusal error(Word at, String message, String suggestion) {
        return new Refusal(
                located(Diagnostic.error(at.position(), message).suggesting(suggestion), at));
    }

    void warning(Word at, String message) {
        diagnostics.warning(at.position(), at.width(), message);
    }

    void warning(Word at, String message, String suggestion) {
        diagnostics.warning(at.position(), at.width(), message, suggestion);
    }

    void advice(Word at, String message, String suggestion) {
        diagnostics.advice(at.position(), at.width(), message, suggestion);
    }

    void notice(Word at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    private static Diagnostic located(Diagnostic diagnostic, Word at) {
        return new Diagnostic(
                diagnostic.severity(),
                diagnostic.position(),
                diagnostic.message(),
                at.width(),
                null,
                diagnostic.suggestion());
    }
}
