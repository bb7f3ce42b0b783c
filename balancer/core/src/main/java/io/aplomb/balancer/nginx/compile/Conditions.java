package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translator of {@code if} conditions: a variable alone, or compared with a string or a regular
 * expression.
 */
final class Conditions {

    private static final List<String> OPERATORS = List.of("=", "!=", "~", "~*", "!~", "!~*");

    private static final String TESTED = "var(" + SiteAction.TESTED + ")";

    private Conditions() {}

    /**
     * A translated condition.
     *
     * @param guard equivalent to the condition immediately after the rules that were written
     * @param text includes the captures of the regular expression
     */
    record Test(RuleCondition guard, Interpolator text) {}

    /**
     * Translates a condition. Values are copied before comparison, so that a missing one compares
     * as an empty string.
     */
    static Test read(
            Directive block,
            RuleCondition outer,
            Interpolator text,
            SectionDraft rules,
            NginxDiagnostics findings)
            throws InvalidLineException {
        List<ConfigToken> tokens = withoutParentheses(block, findings);
        ConfigToken first = tokens.getFirst();
        if (first.text().matches("!?-[fdex]") && tokens.size() == 2) {
            char test = first.text().charAt(first.text().length() - 1);
            String path = text.format(tokens.getLast());
            rules.add(outer, first, formats -> new SiteAction.TestFile(test, formats.data(path)));
            return new Test(
                    outer.and(TESTED, "-m", "str", first.text().startsWith("!") ? "0" : "1"), text);
        }
        if (!first.text().startsWith("$")) {
            throw findings.refuse(
                    first,
                    "'%s' is neither a variable nor a file test".formatted(first.text()),
                    "test one variable, such as $host, or write: -f $request_filename");
        }
        rules.add(outer, first, "http-request", "set-var-fmt(txn.tested)", text.format(first));
        if (tokens.size() == 1) {
            return new Test(
                    outer.and(TESTED, "-m", "len", "gt", "0").andNot(TESTED, "-m", "str", "0"),
                    text);
        }
        ConfigToken operator = tokens.get(1);
        if (tokens.size() != 3 || !OPERATORS.contains(operator.text())) {
            throw findings.refuse(
                    operator,
                    "unsupported condition",
                    "write ($variable OPERATOR text) with one of " + String.join(" ", OPERATORS));
        }
        ConfigToken wanted = tokens.get(2);
        boolean ignoreCase = operator.text().endsWith("*");
        String[] match;
        if (operator.text().endsWith("=")) {
            rules.add(
                    outer, wanted, "http-request", "set-var-fmt(txn.wanted)", text.format(wanted));
            match = new String[] {TESTED + ",strcmp(txn.wanted)", "eq", "0"};
        } else {
            match = RuleCondition.expression(TESTED, wanted.text(), ignoreCase);
        }
        if (operator.text().startsWith("!")) {
            return new Test(outer.andNot(match), text);
        }
        return new Test(
                outer.and(match),
                operator.is("=")
                        ? text
                        : text.with(RegexCaptures.of(TESTED, wanted.text(), ignoreCase)));
    }

    private static List<ConfigToken> withoutParentheses(Directive block, NginxDiagnostics findings)
            throws InvalidLineException {
        List<ConfigToken> tokens = new ArrayList<>(block.arguments());
        ConfigToken first = tokens.getFirst();
        ConfigToken last = tokens.getLast();
        if (!first.text().startsWith("(") || !last.text().endsWith(")")) {
            throw findings.refuse(
                    first, "a condition must be in parentheses", "write: if ($variable = text) {");
        }
        tokens.set(0, cut(first, first.text().substring(1)));
        last = tokens.getLast();
        tokens.set(
                tokens.size() - 1, cut(last, last.text().substring(0, last.text().length() - 1)));
        tokens.removeIf(token -> token.text().isEmpty() && !token.quoted());
        if (tokens.isEmpty()) {
            throw findings.refuse(first, "an empty condition", "write: if ($variable = text) {");
        }
        return tokens;
    }

    private static ConfigToken cut(ConfigToken token, String text) {
        return new ConfigToken(text, false, token.position(), token.width());
    }
}
