package io.aplomb.balancer.expr.value;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;

/**
 * The groups of a match as PCRE numbers them. With {@code \K} or {@code (?|} Java counts otherwise;
 * then {@link PcreSyntax} has put PCRE's number into the name of each group, 0 for a {@code \K}.
 */
public final class RegexGroups {
    private static final String LABEL = "PcreGroupNo";

    private RegexGroups() {}

    /** What a group matched, 0 being the whole; empty if it took no part or does not exist. */
    public static String text(Matcher match, int number) {
        if (number == 0) {
            return match.group().substring(start(match) - match.start());
        }
        int group = isLabelled(match) ? last(match, number) : number;
        return group == 0 || group > match.groupCount()
                ? ""
                : Objects.requireNonNullElse(match.group(group), "");
    }

    /** Where the match begins. */
    public static int start(Matcher match) {
        return Math.clamp(match.start(last(match, 0)), match.start(), match.end());
    }

    /** The name of the group of that number at an offset of the expression. */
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

    /** Of Java's groups with that label, the one that matched last; 0 for none. */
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
