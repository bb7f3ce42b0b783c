package io.aplomb.cluster.pcs;

import java.util.regex.Pattern;

/** Validation of scores: integers and {@code INFINITY}, with an optional sign. */
final class Scores {

    static final String INFINITY = "INFINITY";

    private static final Pattern SCORE = Pattern.compile("[+-]?(\\d+|INFINITY)");

    private Scores() {}

    static boolean isScore(String text) {
        return SCORE.matcher(text).matches();
    }

    /** Rejects an invalid score. */
    static void require(String text) {
        if (!isScore(text)) {
            throw InvalidCommand.because(
                    "invalid score '" + text + "', use integer or INFINITY or -INFINITY");
        }
    }

    /** Returns whether the score is not negative. */
    static boolean allows(String score) {
        return !score.startsWith("-") || score.matches("-0+");
    }
}
