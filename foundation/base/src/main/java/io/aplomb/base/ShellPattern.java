package io.aplomb.base;

import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * A pattern of fnmatch(3).
 *
 * @param pathname whether only a literal slash matches a slash
 * @param escapes whether a backslash quotes the next character
 * @param period whether only a literal period matches a leading period
 */
public record ShellPattern(String pattern, boolean pathname, boolean escapes, boolean period) {
    /** Returns whether a text has a character that begins a wildcard. */
    public static boolean hasWildcards(String text) {
        return text.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
    }

    /**
     * Returns whether the whole subject matches. Runs in time proportional to the product of the
     * two lengths.
     */
    public boolean matches(String subject) {
        BitSet reached = new BitSet();
        reached.set(0);
        int at = 0;
        while (at < pattern.length() && !reached.isEmpty()) {
            char c = pattern.charAt(at);
            int close = c == '[' ? closingBracket(at) : -1;
            if (c == '*') {
                for (int i = reached.nextSetBit(0);
                        i >= 0 && i < subject.length();
                        i = reached.nextSetBit(i + 1)) {
                    if (isWild(subject, i)) {
                        reached.set(i + 1);
                    } else if (subject.charAt(i) == '.') {
                        reached.clear(i);
                    }
                }
            } else if (c == '?' || close > 0) {
                String set = close > 0 ? pattern.substring(at + 1, close) : "!";
                reached =
                        advance(
                                reached,
                                subject,
                                i -> isWild(subject, i) && contains(set, subject.charAt(i)));
                at = Math.max(at, close);
            } else {
                at += c == '\\' && escapes && at + 1 < pattern.length() ? 1 : 0;
                char literal = pattern.charAt(at);
                reached = advance(reached, subject, i -> subject.charAt(i) == literal);
            }
            at++;
        }
        return reached.get(subject.length());
    }

    private int closingBracket(int open) {
        boolean negated = pattern.startsWith("!", open + 1) || pattern.startsWith("^", open + 1);
        return pattern.indexOf(']', open + (negated ? 3 : 2));
    }

    private static BitSet advance(BitSet reached, String subject, IntPredicate matchesAt) {
        BitSet next = new BitSet();
        reached.stream()
                .filter(i -> i < subject.length() && matchesAt.test(i))
                .forEach(i -> next.set(i + 1));
        return next;
    }

    /** Returns whether a wildcard may match the character at an index. */
    private boolean isWild(String subject, int index) {
        char c = subject.charAt(index);
        boolean leading = index == 0 || (pathname && subject.charAt(index - 1) == '/');
        return !(pathname && c == '/') && !(period && leading && c == '.');
    }

    private static boolean contains(String set, char c) {
        boolean negated = set.startsWith("!") || set.startsWith("^");
        int i = negated ? 1 : 0;
        while (i < set.length()) {
            int last = i + 2 < set.length() && set.charAt(i + 1) == '-' ? i + 2 : i;
            if (c >= set.charAt(i) && c <= set.charAt(last)) {
                return !negated;
            }
            i = last + 1;
        }
        return negated;
    }
}
