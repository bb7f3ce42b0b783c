package io.aplomb.base;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/**
 * Spelling suggestions for mistyped keywords and names.
 *
 * <p>Uses the optimal string alignment distance (Damerau-Levenshtein in which no substring is
 * edited twice): a deletion, an insertion, a substitution and a transposition of adjacent
 * characters each cost 1.
 */
public final class Suggestions {

    /** Longer input is unlikely to be a mistyped keyword and is not compared. */
    private static final int MAX_WORD_CHARS = 64;

    private Suggestions() {}

    /**
     * Returns the closest candidate within the allowed distance: one edit for up to 4 characters
     * and one more for each further 4, at most 4. Ignores case and breaks ties alphabetically.
     */
    public static Optional<String> nearest(String word, Collection<String> candidates) {
        if (word.isEmpty() || word.length() > MAX_WORD_CHARS) {
            return Optional.empty();
        }
        String wanted = word.toLowerCase(Locale.ROOT);
        int best = maxDistance(word.length()) + 1;
        String nearest = null;
        for (String candidate : candidates) {
            if (Math.abs(candidate.length() - word.length()) > best) {
                continue;
            }
            int distance = distance(wanted, candidate.toLowerCase(Locale.ROOT));
            boolean better =
                    distance < best
                            || (distance == best
                                    && nearest != null
                                    && candidate.compareTo(nearest) < 0);
            if (better && distance < Math.max(word.length(), 2)) {
                best = distance;
                nearest = candidate;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /**
     * Returns a hint for an unknown word: {@code did you mean 'web1'?}, or the list of known values
     * if none is close.
     */
    public static String advice(String word, Collection<String> known) {
        return nearest(word, known)
                .map(near -> "did you mean '" + near + "'?")
                .orElseGet(() -> "there are " + String.join(", ", known));
    }

    private static int maxDistance(int lengthChars) {
        return Math.min(4, 1 + (lengthChars - 1) / 4);
    }

    /** Returns the edit distance between two strings. */
    static int distance(String from, String to) {
        int[] beforeLast = new int[to.length() + 1];
        int[] last = new int[to.length() + 1];
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int change = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(Math.min(last[j], row[j - 1]) + 1, last[j - 1] + change);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            int[] spare = beforeLast;
            beforeLast = last;
            last = row;
            row = spare;
        }
        return last[to.length()];
    }
}
