package io.aplomb.cluster.rules;

import io.aplomb.base.time.LibcNumbers;
import org.jspecify.annotations.Nullable;

/**
 * Score arithmetic. Scores are integers between minus and plus {@link #INFINITY}, a finite value
 * that absorbs anything added to it.
 *
 * <p>Source: Pacemaker Explained, "Scores".
 */
public final class Scores {

    /** The maximum score. */
    public static final int INFINITY = 1_000_000;

    /**
     * The scores of the node health values (properties node-health-red, -yellow and -green).
     *
     * @param red the score of {@code red}
     * @param yellow the score of {@code yellow}
     * @param green the score of {@code green}
     */
    public record Colours(int red, int yellow, int green) {

        /** All zero, as without a health strategy. */
        public static final Colours NONE = new Colours(0, 0, 0);
    }

    private Scores() {}

    /** Parses a score, treating the node health colours as 0. */
    public static int parse(@Nullable String text) {
        return parse(text, Colours.NONE);
    }

    /**
     * Parses a score: upper-case {@code INFINITY}, {@code +INFINITY} or {@code -INFINITY}, a
     * case-insensitive colour, or a leading integer clamped to plus or minus {@link #INFINITY}.
     * Returns 0 for null or any other text.
     */
    public static int parse(@Nullable String text, Colours colours) {
        if (text == null) {
            return 0;
        }
        if (text.equals("INFINITY") || text.equals("+INFINITY")) {
            return INFINITY;
        }
        if (text.equals("-INFINITY")) {
            return -INFINITY;
        }
        if (text.equalsIgnoreCase("red")) {
            return colours.red();
        }
        if (text.equalsIgnoreCase("yellow")) {
            return colours.yellow();
        }
        if (text.equalsIgnoreCase("green")) {
            return colours.green();
        }
        return Math.clamp(LibcNumbers.parseLong(text).value(), -INFINITY, INFINITY);
    }

    /** Adds two scores. Minus infinity overrides plus infinity, and both override finite values. */
    public static int add(int one, int other) {
        if (one <= -INFINITY || other <= -INFINITY) {
            return -INFINITY;
        }
        if (one >= INFINITY || other >= INFINITY) {
            return INFINITY;
        }
        return Math.clamp((long) one + other, -INFINITY, INFINITY);
    }

    /** Formats a score as {@code INFINITY}, {@code -INFINITY} or a number. */
    public static String print(int score) {
        if (score >= INFINITY) {
            return "INFINITY";
        }
        return score <= -INFINITY ? "-INFINITY" : Integer.toString(score);
    }
}
