package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.keepalived.syntax.Block;
import io.aplomb.vip.keepalived.syntax.Statement;
import io.aplomb.vip.keepalived.syntax.Term;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Cursor over the tokens of one statement, with typed accessors and error reporting. Not
 * thread-safe.
 */
final class Line {

    static final long SECOND_NS = 1_000_000_000L;

    private static final Pattern DECIMAL = Pattern.compile("[0-9]+(\\.[0-9]*)?|\\.[0-9]+");

    private static final Map<String, Boolean> BOOLEANS =
            Map.of(
                    "on", true, "true", true, "yes", true, "off", false, "false", false, "no",
                    false);

    private final Statement statement;
    private final Diagnostics diagnostics;
    private int next = 1;
    private boolean blockTaken;

    Line(Statement statement, Diagnostics diagnostics) {
        this.statement = statement;
        this.diagnostics = diagnostics;
    }

    /** Returns a cursor that treats the first token as an argument, as in a list of addresses. */
    static Line ofList(Statement statement, Diagnostics diagnostics) {
        Line line = new Line(statement, diagnostics);
        line.next = 0;
        return line;
    }

    ConfigToken keyword() {
        return statement.keyword();
    }

    SourcePosition position() {
        return keyword().position();
    }

    boolean hasNext() {
        return next < statement.terms().size();
    }

    /** Returns the next token without consuming it, or null at the end. */
    @Nullable ConfigToken peek() {
        return hasNext() ? statement.terms().get(next).word() : null;
    }

    /** Consumes the next token if it equals the text. */
    boolean takeIf(String text) {
        ConfigToken word = peek();
        if (word == null || !word.is(text)) {
            return false;
        }
        next++;
        return true;
    }

    ConfigToken take(String expected) throws InvalidLineException {
        return takeTerm(expected).word();
    }

    Term takeTerm(String expected) throws InvalidLineException {
        if (!hasNext()) {
            ConfigToken last = statement.terms().getLast().word();
            throw invalid(last, "'%s' needs %s".formatted(last.text(), expected));
        }
        return statement.terms().get(next++);
    }

    /** Consumes and returns the remaining tokens. */
    List<ConfigToken> rest() {
        List<ConfigToken> tokens = statement.terms().stream().skip(next).map(Term::word).toList();
        next = statement.terms().size();
        return tokens;
    }

    /** Returns the statement's block, or throws if it has none. */
    Block block() throws InvalidLineException {
        blockTaken = true;
        Block block = statement.block();
        if (block == null) {
            ConfigToken last = statement.terms().getLast().word();
            throw invalid(
                    last,
                    "'%s' needs a block".formatted(keyword().text()),
                    "write { ... } after it");
        }
        return block;
    }

    /** Returns the statement's block, which is empty if the braces are omitted. */
    Block optionalBlock() {
        blockTaken = true;
        return Objects.requireNonNullElse(statement.block(), new Block(List.of()));
    }

    /** Reports unconsumed tokens and an unexpected block. */
    void end() {
        if (hasNext()) {
            ConfigToken extra = statement.terms().get(next).word();
            warning(
                    extra,
                    "'%s' and the rest of the line are ignored".formatted(extra.text()),
                    "remove it, or put words that belong together in quotes");
        }
        if (statement.block() != null && !blockTaken) {
            report(
                    invalid(keyword(), "'%s' takes no block".formatted(keyword().text())),
                    "the block is ignored");
        }
    }

    long integer(String what, long min, long max) throws InvalidLineException {
        return integer(take(what), what, min, max);
    }

    long integer(ConfigToken word, String what, long min, long max) throws InvalidLineException {
        String digits = word.text().startsWith("-") ? word.text().substring(1) : word.text();
        boolean valid =
                !digits.isEmpty()
                        && digits.length() <= 18
                        && digits.chars().allMatch(c -> c >= '0' && c <= '9');
        if (!valid) {
            throw invalid(
                    word, "'%s' is not a whole number".formatted(word.text()), "write " + what);
        }
        long value = Long.parseLong(word.text());
        if (value < min || value > max) {
            throw invalid(word, "%d is not within %d..%d".formatted(value, min, max));
        }
        return value;
    }

    /** Parses decimal seconds and returns nanoseconds. The limits are in seconds. */
    long seconds(String what, double minSeconds, double maxSeconds) throws InvalidLineException {
        return seconds(take(what), minSeconds, maxSeconds);
    }

    long seconds(ConfigToken word, double minSeconds, double maxSeconds)
            throws InvalidLineException {
        if (word.text().length() > 20 || !DECIMAL.matcher(word.text()).matches()) {
            throw invalid(
                    word,
                    "'%s' is not a number of seconds".formatted(word.text()),
                    "write seconds without a unit, such as 1 or 0.5");
        }
        double value = Double.parseDouble(word.text());
        if (value < minSeconds || value > maxSeconds) {
            throw invalid(
                    word,
                    "%s s is not within %s..%s s"
                            .formatted(word.text(), plain(minSeconds), plain(maxSeconds)));
        }
        return new BigDecimal(word.text()).movePointRight(9).longValue();
    }

    private static String plain(double seconds) {
        return BigDecimal.valueOf(seconds).stripTrailingZeros().toPlainString();
    }

    /** Parses a boolean such as {@code on} or {@code no}. A missing value means true. */
    boolean booleanValue() throws InvalidLineException {
        if (!hasNext()) {
            return true;
        }
        ConfigToken word = take("on or off");
        Boolean value = BOOLEANS.get(word.text().toLowerCase(Locale.ROOT));
        if (value == null) {
            throw invalid(
                    word, "'%s' is neither on nor off".formatted(word.text()), "write on or off");
        }
        return value;
    }

    IpAddress address(String what) throws InvalidLineException {
        return address(take(what));
    }

    IpAddress address(ConfigToken word) throws InvalidLineException {
        IpAddress address = IpAddress.parse(word.text());
        if (address == null) {
            throw invalid(word, "'%s' is not an IP address".formatted(word.text()));
        }
        return address;
    }

    /** Parses an enum constant, ignoring case. */
    <E extends Enum<E>> E constant(Class<E> type, String what) throws InvalidLineException {
        ConfigToken word = take(what);
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(word.text())) {
                return constant;
            }
        }
        // Suggest names in the case that the user typed: scopes are usually lower case, protocols
        // upper case.
        boolean lowerCase = word.text().equals(word.text().toLowerCase(Locale.ROOT));
        List<String> names =
                Arrays.stream(type.getEnumConstants())
                        .map(Enum::name)
                        .map(name -> lowerCase ? name.toLowerCase(Locale.ROOT) : name)
                        .toList();
        throw unknown(word, what, names);
    }

    /** Returns an error for an unknown value, with a suggestion. */
    InvalidLineException unknown(ConfigToken word, String what, Collection<String> known) {
        String message = "unknown %s '%s'".formatted(what, word.text());
        return Suggestions.nearest(word.text(), known)
                .map(near -> invalid(word, message, "did you mean '" + near + "'?"))
                .orElseGet(() -> invalid(word, message, "expected " + String.join(", ", known)));
    }

    /** Returns the exception for a mistake that keepalived reports and survives. */
    InvalidLineException invalid(ConfigToken at, String message) {
        return refusal(Severity.WARNING, at, message, null);
    }

    InvalidLineException invalid(ConfigToken at, String message, String advice) {
        return refusal(Severity.WARNING, at, message, advice);
    }

    /**
     * Returns the exception for a feature of keepalived that is missing here, which is an error.
     */
    InvalidLineException unsupported(ConfigToken at, String message, String advice) {
        return refusal(Severity.ERROR, at, message, advice);
    }

    private static InvalidLineException refusal(
            Severity severity, ConfigToken at, String message, @Nullable String advice) {
        return new InvalidLineException(
                new Diagnostic(severity, at.position(), message, at.width(), null, advice));
    }

    void warning(ConfigToken at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    /**
     * Reports an invalid line or part of one.
     *
     * @param consequence what is done instead, such as "the line is ignored"
     */
    void report(InvalidLineException refusal, String consequence) {
        Diagnostic found = refusal.diagnostic();
        if (found != null && found.severity() == Severity.WARNING) {
            diagnostics.add(
                    new Diagnostic(
                            Severity.WARNING,
                            found.position(),
                            found.message() + "; " + consequence,
                            found.width(),
                            null,
                            found.suggestion()));
        } else if (found != null) {
            diagnostics.add(found);
        }
    }

    /** Parses an option whose mistakes leave the rest of the line valid. */
    <D> void option(Handler<D> handler, D draft) {
        try {
            handler.read(this, draft);
        } catch (InvalidLineException invalid) {
            report(invalid, "the option is ignored");
        }
    }
}
