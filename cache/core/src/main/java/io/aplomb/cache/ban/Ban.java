package io.aplomb.cache.ban;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.base.Check;
import io.aplomb.base.regex.RegexEngine.LimitException;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A ban expression in the syntax of Varnish's management interface: conditions of the form {@code
 * field operator argument}, joined by {@code &&}. The error messages are Varnish's, which programs
 * get from {@code std.ban_error}. Immutable.
 */
public final class Ban {
    private static final String NO_CONDITION = "No ban conditions found.";
    private static final Pattern TOKEN =
            Pattern.compile("\\G\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\\s\"]\\S*+))");
    private static final Pattern DURATION = Pattern.compile("(-?\\d+(?:\\.\\d+)?)(ms|s|m|h|d|w|y)");
    private static final Map<String, Long> UNITS_MS =
            Map.of(
                    "ms",
                    1L,
                    "s",
                    1000L,
                    "m",
                    60_000L,
                    "h",
                    3_600_000L,
                    "d",
                    86_400_000L,
                    "w",
                    604_800_000L,
                    "y",
                    31_536_000_000L);

    /**
     * The object that a ban is tested against.
     *
     * @param request the request that found it, or null in a background test
     * @param bannedAtMs the time at which the ban was added, to which ages refer
     */
    public record Subject(
            StoredHead head, Lifetime lifetime, @Nullable HttpHead request, long bannedAtMs) {}

    private final String text;
    private final List<String> tokens;
    private final List<Predicate<Subject>> onObject = new ArrayList<>();
    private final List<Predicate<Subject>> onRequest = new ArrayList<>();

    private Ban(List<String> tokens) {
        text = String.join(" ", tokens);
        this.tokens = List.copyOf(tokens);
        for (int i = 0; i < tokens.size(); i += 4) {
            if (i + 3 > tokens.size()) {
                throw new IllegalArgumentException(
                        i + 1 == tokens.size()
                                ? "Expected comparison operator."
                                : "Expected second operand.");
            }
            if (i + 3 < tokens.size() && !tokens.get(i + 3).equals("&&")) {
                throw new IllegalArgumentException(
                        "Expected && between conditions, found \"" + tokens.get(i + 3) + "\"");
            }
            if (i + 4 == tokens.size()) {
                throw new IllegalArgumentException(NO_CONDITION);
            }
            (tokens.get(i).startsWith("req.") ? onRequest : onObject)
                    .add(condition(tokens.get(i), tokens.get(i + 1), tokens.get(i + 2)));
        }
    }

    /**
     * Parses an expression. An argument that contains white space is written in double quotes.
     *
     * @throws IllegalArgumentException if it is malformed; the message is meant for the operator
     */
    public static Ban parse(String expression) {
        List<String> tokens = new ArrayList<>();
        Matcher token = TOKEN.matcher(expression);
        int end = 0;
        while (token.find()) {
            tokens.add(
                    token.group(1) == null ? token.group(2) : token.group(1).replace("\\\"", "\""));
            end = token.end();
        }
        if (!expression.substring(end).isBlank()) {
            throw new IllegalArgumentException("missing closing quote in: " + expression);
        }
        return of(tokens);
    }

    /**
     * Parses an expression that is already split into tokens.
     *
     * @throws IllegalArgumentException if it is malformed; the message is meant for the operator
     */
    public static Ban of(List<String> tokens) {
        if (tokens.isEmpty()) {
            throw new IllegalArgumentException(NO_CONDITION);
        }
        return new Ban(tokens);
    }

    /** Returns the expression in the form that {@link #of} takes. */
    public List<String> tokens() {
        return tokens;
    }

    /** Returns whether the ban can be decided only when a request finds the object. */
    public boolean needsRequest() {
        return !onRequest.isEmpty();
    }

    /** Returns whether all conditions hold. Without a request, those on the request are skipped. */
    public boolean matches(Subject subject) {
        return onObject.stream().allMatch(condition -> condition.test(subject))
                && (subject.request() == null
                        || onRequest.stream().allMatch(condition -> condition.test(subject)));
    }

    /** Returns whether the other ban has the same tokens. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Ban that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }

    private static Predicate<Subject> condition(String field, String operator, String argument) {
        return switch (field) {
            case "obj.ttl" ->
                    duration(
                            subject -> subject.lifetime().remainingMs(subject.bannedAtMs()),
                            operator,
                            argument);
            case "obj.age" ->
                    duration(
                            subject -> subject.lifetime().ageMs(subject.bannedAtMs()),
                            operator,
                            argument);
            case "obj.grace" ->
                    duration(subject -> subject.lifetime().graceMs(), operator, argument);
            case "obj.keep" -> duration(subject -> subject.lifetime().keepMs(), operator, argument);
            default -> text(textField(field), operator, argument);
        };
    }

    private static Function<Subject, @Nullable String> textField(String field) {
        if (field.equals("req.url")) {
            return subject -> Check.present(subject.request(), "request").pathAndQuery();
        } else if (field.equals("obj.status")) {
            return subject -> Integer.toString(subject.head().status());
        } else if (!field.startsWith("req.http.") && !field.startsWith("obj.http.")) {
            throw new IllegalArgumentException("Unknown or unsupported field \"" + field + "\"");
        }
        FieldName name = FieldName.of(field.substring("req.http.".length()));
        if (field.startsWith("obj.")) {
            return subject -> subject.head().first(name);
        }
        return subject -> {
            HttpHead request = Check.present(subject.request(), "request");
            return request.contains(name) ? request.firstValue(name) : null;
        };
    }

    private static Predicate<Subject> text(
            Function<Subject, @Nullable String> field, String operator, String argument) {
        return switch (operator) {
            case "==" -> subject -> argument.equals(field.apply(subject));
            case "~" -> matching(field, argument, true);
            case "!=" -> text(field, "==", argument).negate();
            case "!~" -> matching(field, argument, false);
            default ->
                    throw new IllegalArgumentException(
                            "expected conditional (==, !=, ~ or !~) got \"" + operator + "\"");
        };
    }

    private static Predicate<Subject> duration(
            java.util.function.ToLongFunction<Subject> field, String operator, String argument) {
        Matcher parts = DURATION.matcher(argument);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "expected duration <n.nn>[ms|s|m|h|d|w|y] got \"" + argument + "\"");
        }
        long limitMs =
                Math.round(
                        Double.parseDouble(parts.group(1))
                                * Check.present(UNITS_MS.get(parts.group(2)), "unit"));
        return switch (operator) {
            case "==" -> subject -> field.applyAsLong(subject) == limitMs;
            case "!=" -> subject -> field.applyAsLong(subject) != limitMs;
            case "<" -> subject -> field.applyAsLong(subject) < limitMs;
            case "<=" -> subject -> field.applyAsLong(subject) <= limitMs;
            case ">" -> subject -> field.applyAsLong(subject) > limitMs;
            case ">=" -> subject -> field.applyAsLong(subject) >= limitMs;
            default ->
                    throw new IllegalArgumentException(
                            "expected conditional (==, !=, >, >=, < or <=) got \""
                                    + operator
                                    + "\"");
        };
    }

    private static CompiledRegex compile(String regex) {
        try {
            return Regexes.compile(regex, false);
        } catch (PatternSyntaxException malformed) {
            throw new IllegalArgumentException(
                    "Regex compile error: " + malformed.getDescription(), malformed);
        }
    }

    /** A search that reaches its match limit satisfies the test, so that no stale object stays. */
    private static Predicate<Subject> matching(
            Function<Subject, @Nullable String> field, String regex, boolean wanted) {
        CompiledRegex pattern = compile(regex);
        return subject -> {
            String value = field.apply(subject);
            try {
                return value != null && (pattern.find(value) != null) == wanted;
            } catch (LimitException _) {
                return true;
            }
        };
    }
}
