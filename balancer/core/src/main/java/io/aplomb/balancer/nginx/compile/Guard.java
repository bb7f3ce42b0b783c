package io.aplomb.balancer.nginx.compile;

import java.util.ArrayList;
import java.util.List;

/** Condition of a generated rule: terms that must all hold. */
record Guard(List<String> terms) {

    static final Guard ALWAYS = new Guard(List.of());

    Guard {
        terms = List.copyOf(terms);
    }

    /** Returns this condition extended by an anonymous ACL. */
    Guard and(String... words) {
        return and("{", List.of(words));
    }

    /** Returns this condition extended by a negated anonymous ACL. */
    Guard andNot(String... words) {
        return and("!{", List.of(words));
    }

    /** Returns the ACL tokens that match a sample against a regular expression. */
    static String[] expression(String sample, String expression, boolean anyCase) {
        return anyCase
                ? new String[] {sample, "-m", "reg", "-i", "--", expression}
                : new String[] {sample, "-m", "reg", "--", expression};
    }

    private Guard and(String opening, List<String> words) {
        List<String> all = new ArrayList<>(terms);
        all.add(opening);
        all.addAll(words);
        all.add("}");
        return new Guard(all);
    }

    /** Returns the {@code if} clause for the end of a rule. */
    List<String> condition() {
        if (terms.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(List.of("if"));
        words.addAll(terms);
        return words;
    }
}
