package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.model.CheckStep.StringMatch;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.Bytes;
import io.aplomb.base.Check;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.Locale;
import java.util.function.Predicate;

/** Matchers that compare text and header fields with {@code expect} rules. */
final class ExpectMatcher {
    private ExpectMatcher() {}

    /** Matches a {@code string}, {@code rstring} or {@code string-lf} expectation. */
    static boolean text(Expectation expectation, String text, SampleContext context)
            throws CheckFailure {
        return switch (expectation) {
            case Expectation.Text(Bytes wanted) ->
                    text.contains(ByteStrings.text(wanted.toArray()));
            case Expectation.TextPattern(CompiledRegex wanted) -> Regexes.matches(wanted, text);
            case Expectation.TextFormat(LogFormat wanted) ->
                    text.contains(nonEmpty(wanted.render(context)));
            default -> throw new IllegalArgumentException("not a text expectation: " + expectation);
        };
    }

    /** Matches a {@code hdr} or {@code fhdr} expectation. */
    static boolean field(Expectation.Header wanted, HttpHead head, SampleContext context)
            throws CheckFailure {
        Predicate<String> name =
                test(
                        wanted.name(),
                        nonEmpty(wanted.name().text().render(context)).toLowerCase(Locale.ROOT));
        Predicate<String> value =
                wanted.value() == null
                        ? _ -> true
                        : test(wanted.value(), nonEmpty(wanted.value().text().render(context)));
        for (int i = 0; i < head.fieldCount(); i++) {
            if (name.test(head.name(i).toLowerCase(Locale.ROOT))
                    && (wanted.full()
                            ? value.test(head.value(i))
                            : anyElement(head.value(i), value))) {
                return true;
            }
        }
        return false;
    }

    /** Rejects an empty pattern, which would match every response. */
    static String nonEmpty(String computed) throws CheckFailure {
        if (computed.isEmpty()) {
            throw new CheckFailure(
                    CheckStatus.L7_RESPONSE, "log-format string evaluated to an empty string");
        }
        return computed;
    }

    private static boolean anyElement(String value, Predicate<String> test) {
        return ListValue.elements(value).stream().map(String::strip).anyMatch(test);
    }

    private static Predicate<String> test(StringMatch match, String text) {
        return switch (match.method()) {
            case STR -> text::equals;
            case BEG -> value -> value.startsWith(text);
            case END -> value -> value.endsWith(text);
            case SUB -> value -> value.contains(text);
            case REG -> value -> Regexes.matches(Check.present(match.pattern(), "pattern"), value);
        };
    }
}
