package io.aplomb.balancer.htaccess;

import io.aplomb.balancer.expr.value.RegexMatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@code RewriteRule} with its conditions.
 *
 * @param flags their values, by their short names in lower case
 * @param assignments the values of the flags {@code E}
 */
record RewriteRule(
        Line.Expression pattern,
        List<RewriteCond> conditions,
        Template target,
        Map<String, String> flags,
        List<Template> assignments) {
    private static final Map<String, String> SHORT_NAMES =
            Map.ofEntries(
                    Map.entry("chain", "c"),
                    Map.entry("env", "e"),
                    Map.entry("forbidden", "f"),
                    Map.entry("gone", "g"),
                    Map.entry("last", "l"),
                    Map.entry("next", "n"),
                    Map.entry("nocase", "nc"),
                    Map.entry("ornext", "or"),
                    Map.entry("passthrough", "pt"),
                    Map.entry("proxy", "p"),
                    Map.entry("qsappend", "qsa"),
                    Map.entry("qsdiscard", "qsd"),
                    Map.entry("redirect", "r"),
                    Map.entry("skip", "s"));

    private static final Set<String> UNSUPPORTED = Set.of("n", "p");

    /** Returns the rule, which refuses the requests that it matches if it has a problem. */
    static RewriteRule read(Line line, List<RewriteCond> conditions, List<RuleException> problems)
            throws RuleException {
        Map<String, String> flags = flags(line);
        Line.Expression pattern =
                line.expression(line.argument(0).replaceFirst("^!", ""), flags.containsKey("nc"));
        List<RewriteCond> all = new ArrayList<>(conditions);
        List<Template> assignments = new ArrayList<>();
        Template target = new Template("-");
        try {
            if (line.argument(1).isEmpty() || !flags.getOrDefault("s", "0").matches("\\d{1,6}")) {
                throw line.refuse("is incomplete");
            }
            for (String flag : flagList(line)) {
                if (UNSUPPORTED.contains(name(flag))) {
                    throw line.unsupported(flag);
                } else if (name(flag).equals("e")) {
                    assignments.add(Template.of(line, value(flag)));
                }
            }
            target = Template.of(line, line.argument(1));
        } catch (RuleException problem) {
            problems.add(problem);
            all.add(RewriteCond.failing(problem));
        }
        return new RewriteRule(pattern, all, target, flags, assignments);
    }

    /** Returns the flags of a rule or a condition. */
    static Map<String, String> flags(Line line) throws RuleException {
        Map<String, String> flags = new HashMap<>();
        flagList(line).forEach(flag -> flags.put(name(flag), value(flag)));
        return flags;
    }

    private static List<String> flagList(Line line) throws RuleException {
        String list = line.argument(2);
        if (!list.matches("(\\[.*])?")) {
            throw line.unsupported(list);
        }
        return List.of(list.replaceAll("^\\[|]$", "").split(",", 0));
    }

    private static String name(String flag) {
        String name = flag.split("=", 2)[0].strip().toLowerCase(Locale.ROOT);
        return SHORT_NAMES.getOrDefault(name, name);
    }

    private static String value(String flag) {
        return flag.contains("=") ? flag.substring(flag.indexOf('=') + 1) : "";
    }

    boolean has(String flag) {
        return flags.containsKey(flag);
    }

    /** Returns the status of its response, or 0 if it sends none. */
    int status() {
        if (has("f") || has("g")) {
            return has("f") ? 403 : 410;
        }
        int named = Section.status(flags.getOrDefault("r", "").toLowerCase(Locale.ROOT));
        return named == 0 && has("r") ? 302 : named;
    }

    /** Returns the scope of the target, or null if the rule does not apply. */
    Template.@Nullable Scope match(Visit visit, String subject, String file, String query)
            throws RuleException {
        RegexMatch match = pattern.find(subject);
        if ((match == null) != pattern.line().argument(0).startsWith("!")) {
            return null;
        }
        Template.Scope scope = new Template.Scope(visit, file, query, match, null);
        boolean satisfied = false;
        for (RewriteCond condition : conditions) {
            Template.Scope next = satisfied ? scope : condition.check().apply(scope);
            if (next == null && !condition.or()) {
                return null;
            }
            scope = next == null ? scope : next;
            satisfied = next != null && condition.or();
        }
        return scope;
    }
}
