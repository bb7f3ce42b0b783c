package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/** Translator of {@code if} conditions: a variable alone, or compared with a string or a regular expression. */
final class Conditions {

    private static final List<String> OPERATORS = List.of("=", "!=", "~", "~*", "!~", "!~*");

    private static final String TESTED = "var(txn.tested)";

    private Conditions() {}

    /** A translated condition. @param guard equivalent to the condition immediately after the rules that were written @param text includes the captures of the regular expression */
    record Test(Guard guard, Text text) {}

    /** Translates a condition. Values are copied before comparison, so that a missing one compares as an empty string. */
    static Test read(
            Directive block, Guard around, Text text, SectionDraft rules, Findings findings)
            throws Refusal {
        List<Word> words = withoutBrackets(block, findings);
        Word first = words.getFirst();
        if (!first.text().startsWith("$")) {
            throw findings.refuse(
                    first,
                    "'%s' is not a variable, and file tests are not supported".formatted(first.text()),
                    "test one variable, such as $host; for files keep a web server");
        }
        rules.add(around, first, "http-request", "set-var-fmt(txn.tested)", text.format(first));
        if (words.size() == 1) {
            return new Test(
                    around.and(TESTED, "-m", "len", "gt", "0").andNot(TESTED, "-m", "str", "0"),
                    text);
        }
        Word operator = words.get(1);
        if (words.size() != 3 || !OPERATORS.contains(operator.text())) {
            throw findings.refuse(
                    operator,
                    "unsupported condition",
                    "write ($variable OPERATOR text) with one of " + String.join(" ", OPERATORS));
        }
        Word wanted = words.get(2);
        boolean anyCase = operator.text().endsWith("*");
        String[] match;
        if (operator.text().endsWith("=")) {
            rules.add(
                    around, wanted, "http-request", "set-var-fmt(txn.wanted)", text.format(wanted));
            match = new String[] {TESTED + ",strcmp(txn.wanted)", "eq", "0"};
        } else {
            match = Guard.expression(TESTED, wanted.text(), anyCase);
        }
        if (operator.text().startsWith("!")) {
            return new Test(around.andNot(match), text);
        }
        return new Test(
                around.and(match),
                operator.is("=") ? text : text.with(Captures.of(TESTED, wanted.text(), anyCase)));
    }

    private static List<Word> withoutBrackets(Directive block, Findings findings) throws Refusal {
        List<Word> words = new ArrayList<>(block.arguments());
        Word first = words.getFirst();
        Word last = words.getLast();
        if (!first.text().startsWith("(") || !last.text().endsWith(")")) {
            throw findings.refuse(
                    first, "a condition must be in parentheses", "write: if ($variable = text) {");
        }
        words.set(0, cut(first, first.text().substring(1)));
        last = words.getLast();
        words.set(words.size() - 1, cut(last, last.text().substring(0, last.text().length() - 1)));
        words.removeIf(word -> word.text().isEmpty() && !word.quoted());
        if (words.isEmpty()) {
            throw findings.refuse(first, "an empty condition", "write: if ($variable = text) {");
        }
        return words;
    }

    private static Word cut(Word word, String text) {
        return new Word(text, false, word.position(), word.width());
    }
}
