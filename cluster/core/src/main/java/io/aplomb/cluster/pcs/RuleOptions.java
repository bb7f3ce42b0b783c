package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options that precede the expression of a location rule.
 *
 * @param values the specified options, by name
 * @param expression the remaining arguments
 */
record RuleOptions(Map<String, String> values, List<String> expression) {

    /** Splits off the leading options. */
    static RuleOptions parse(List<String> args, List<String> moreNames) {
        List<String> names = new ArrayList<>(List.of("id", "role", "score", "score-attribute"));
        names.addAll(moreNames);
        Map<String, String> values = new LinkedHashMap<>();
        int next = 0;
        for (; next < args.size(); next++) {
            String arg = args.get(next);
            int equals = arg.indexOf('=');
            if (equals < 0 || !names.contains(arg.substring(0, equals))) {
                break;
            }
            values.put(arg.substring(0, equals), arg.substring(equals + 1));
        }
        return new RuleOptions(values, args.subList(next, args.size()));
    }

    /** Returns an option's value, or the empty string if it is absent. */
    String value(String name) {
        return values.getOrDefault(name, "");
    }
}
