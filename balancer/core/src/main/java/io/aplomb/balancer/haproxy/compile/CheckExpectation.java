package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.model.CheckStep.StringMatch;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parser for {@code http-check expect} and {@code tcp-check expect} (manual 4.2). */
final class CheckExpectation {

    private static final List<String> OK = List.of("L7OK", "L7OKC", "L6OK", "L4OK");
    private static final List<String> ERROR = List.of("L7OKC", "L7RSP", "L7STS", "L6RSP", "L4CON");
    private static final List<String> TIMEOUT = List.of("L7TOUT", "L6TOUT", "L4TOUT");

    private static final List<String> HTTP_MATCHES =
            List.of("status", "rstatus", "hdr", "fhdr", "string", "rstring", "string-lf");

    private static final List<String> TCP_MATCHES =
            List.of("string", "rstring", "string-lf", "binary", "rbinary", "binary-lf");

    private final CheckRules rules;
    private final LoadContext load;
    private final boolean http;

    private int minBytes;
    private @Nullable String comment;
    private @Nullable String okStatus;
    private @Nullable String errorStatus;
    private @Nullable String timeoutStatus;
    private @Nullable LogFormat onSuccess;
    private @Nullable LogFormat onError;
    private @Nullable SampleExpression statusCode;
    private boolean negated;
    private @Nullable Expectation expectation;

    CheckExpectation(LoadContext load, boolean http) {
        this.load = load;
        this.http = http;
        this.rules = new CheckRules(load);
    }

    /** Parses the rule. An instance can parse only one line. */
    CheckStep.Expect read(Line line) throws InvalidLineException {
        while (line.hasNext()) {
            parameter(line, line.take("a parameter"));
        }
        Expectation parsed = expectation;
        if (parsed == null) {
            throw line.missing("what to expect: " + String.join(", ", matches()));
        }
        return new CheckStep.Expect(
                comment,
                negated,
                parsed,
                minBytes,
                okStatus,
                errorStatus,
                timeoutStatus,
                onSuccess,
                onError,
                statusCode);
    }

    private List<String> matches() {
        return http ? HTTP_MATCHES : TCP_MATCHES;
    }

    private void parameter(Line line, ConfigToken token) throws InvalidLineException {
        switch (token.text()) {
            case "comment" -> comment = line.text("a text");
            case "min-recv" -> minBytes = line.signed("a number of bytes");
            case "ok-status" -> okStatus = status(line, OK);
            case "error-status" -> errorStatus = status(line, ERROR);
            case "tout-status" -> timeoutStatus = status(line, TIMEOUT);
            case "on-success" -> onSuccess = rules.format(line);
            case "on-error" -> onError = rules.format(line);
            case "status-code" ->
                    statusCode = load.expressions().expression(line, EvaluationStage.HEALTH_CHECK);
            case "!" -> negated = !negated;
            default -> match(line, token);
        }
    }

    private static String status(Line line, List<String> known) throws InvalidLineException {
        ConfigToken token = line.take("a status");
        String code = token.text().toUpperCase(Locale.ROOT);
        if (!known.contains(code)) {
            throw line.unknown(token, "status", known);
        }
        return code;
    }

    private void match(Line line, ConfigToken token) throws InvalidLineException {
        String name = token.text();
        if (name.startsWith("!")) {
            negated = !negated;
            name = name.substring(1);
        }
        if (!matches().contains(name)) {
            throw line.unknown(token, "expectation", matches());
        }
        if (expectation != null) {
            throw line.error(token, "only one expectation per line", "write a second line");
        }
        expectation = expectation(line, name);
    }

    private Expectation expectation(Line line, String name) throws InvalidLineException {
        return switch (name) {
            case "status" -> new Expectation.Status(ranges(line, line.take("status codes")));
            case "rstatus" -> new Expectation.StatusPattern(pattern(line));
            case "rstring" -> new Expectation.TextPattern(pattern(line));
            case "rbinary" ->
                    new Expectation.BinaryPattern(load.expressions().pattern(line, false));
            case "string" -> new Expectation.Text(CheckRules.bytes(line.text("a text")));
            case "string-lf" -> new Expectation.TextFormat(rules.format(line));
            case "binary" ->
                    new Expectation.Binary(CheckRules.hexadecimal(line, line.take("bytes")));
            case "hdr", "fhdr" -> header(line, name.equals("fhdr"));
            case "binary-lf" -> new Expectation.BinaryFormat(rules.format(line));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private CompiledRegex pattern(Line line) throws InvalidLineException {
        return load.expressions().pattern(line, false);
    }

    private static List<Expectation.Range> ranges(Line line, ConfigToken token)
            throws InvalidLineException {
        List<Expectation.Range> ranges = new ArrayList<>();
        for (String part : token.text().split(",", -1)) {
            int dash = part.indexOf('-');
            int first =
                    BoundedIntegers.integer(
                            dash < 0 ? part : part.substring(0, dash), 0, Integer.MAX_VALUE);
            int last =
                    dash < 0
                            ? first
                            : BoundedIntegers.integer(
                                    part.substring(dash + 1), 0, Integer.MAX_VALUE);
            if (first == BoundedIntegers.NONE || last < first) {
                throw line.error(
                        token,
                        "'%s' is neither a status nor a range of them".formatted(part),
                        "expected for example 200,201,300-310");
            }
            ranges.add(new Expectation.Range(first, last));
        }
        return ranges;
    }

    private Expectation header(Line line, boolean full) throws InvalidLineException {

        line.oneOf("word", List.of("name", "name-lf"));
        StringMatch name = stringMatch(line, true);

        StringMatch value =
                line.takeIf("value") || line.takeIf("value-lf") ? stringMatch(line, false) : null;
        return new Expectation.Header(name, value, full);
    }

    private StringMatch stringMatch(Line line, boolean ignoreCase) throws InvalidLineException {
        boolean computed = line.last().text().endsWith("-lf");
        StringMatch.Method method = StringMatch.Method.STR;
        if (line.takeIf("-m")) {
            String name = line.oneOf("match", List.of("str", "beg", "end", "sub", "reg"));
            method = StringMatch.Method.valueOf(name.toUpperCase(Locale.ROOT));
        }
        if (computed && method == StringMatch.Method.REG) {
            throw line.error(
                    line.last(), "a regular expression cannot be a log format", "remove '-lf'");
        }
        if (computed) {
            return new StringMatch(method, rules.format(line), null);
        }
        ConfigToken token = line.take("a text");
        CompiledRegex pattern =
                method == StringMatch.Method.REG
                        ? Expressions.pattern(line, token, ignoreCase)
                        : null;
        return new StringMatch(method, Expressions.literal(token.text()), pattern);
    }
}
