package io.aplomb.balancer.expr.value;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;

/**
 * Access to the groups of a match by their PCRE numbers. Java numbers groups differently in
 * expressions with {@code \K} or {@code (?|}. For those, {@link PcreSyntax} encodes the PCRE number
 * in each group's name, with 0 for a {@code \K}.
 */
public final class RegexGroups {
    private static final String LABEL = "PcreGroupNo";

    private RegexGroups() {}

    /**
     * Returns the text of a group, where 0 is the whole match. Returns an empty string if the group
     * did not match or does not exist.
     */
    public static String text(Matcher match, int number) {
        if (number == 0) {
            return match.group().substring(start(match) - match.start());
        }
        int group = isLabelled(match) ? last(match, number) : number;
        return group == 0 || group > match.groupCount()
                ? ""
                : Objects.requireNonNullElse(match.group(group), "");
    }

    /** Returns the start offset of the match, taking {@code \K} into account. */
    public static int start(Matcher match) {
        return Math.clamp(match.start(last(match, 0)), match.start(), match.end());
    }

    /**
     * Returns the Java name for the group with this PCRE number at this offset of the expression.
     */
    static String label(int number, int offset) {
        return prefix(number) + offset;
    }

    private static String prefix(int number) {
        return LABEL + number + "At";
    }

    private static boolean isLabelled(Matcher match) {
        Map<String, Integer> names = match.namedGroups();
        return !names.isEmpty() && names.keySet().iterator().next().startsWith(LABEL);
    }

    /** Returns the Java group with this PCRE number that matched last, or 0 if none did. */
    private static int last(Matcher match, int number) {
        int found = 0;
        int foundAt = -1;
        for (Map.Entry<String, Integer> group : match.namedGroups().entrySet()) {
            int start = match.start(group.getValue());
            if (start > foundAt && group.getKey().startsWith(prefix(number))) {
                found = group.getValue();
                foundAt = start;
            }
        }
        return found;
    }
}
