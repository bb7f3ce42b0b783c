package io.aplomb.balancer.nginx.compile;

import java.util.ArrayList;
import java.util.List;

/** When a rule is done: terms of a condition that must all hold. */
record Guard(List<String> terms) {

    static final Guard ALWAYS = new Guard(List.of());

    Guard {
        terms = List.copyOf(terms);
    }

    /** This one and a sample that matches: {@code { WORDS }}. */
    Guard and(String... words) {
        return and("{", List.of(words));
    }

    /** This one and a sample that does not match. */
    Guard andNot(String... words) {
        return and("!{", List.of(words));
    }

    /** The words for a sample that a regular expression matches. */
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

    /** The end of a line. */
    List<String> condition() {
        if (terms.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(List.of("if"));
        words.addAll(terms);
        return words;
    }
}
