package io.aplomb.balancer.htaccess;

import java.util.ArrayList;
import java.util.List;

/**
 * The directives of mod_access_compat in one section: {@code Order}, {@code Allow}, {@code Deny}
 * and {@code Satisfy}. Any of them replaces all those of the outer sections.
 */
final class HostRules {
    private final List<Visit.Test> allowed = new ArrayList<>();
    private final List<Visit.Test> denied = new ArrayList<>();
    private final List<Choice> deniesByDefault = new ArrayList<>();
    private final List<Choice> satisfiesAny = new ArrayList<>();

    /** A value for the methods of a {@code <Limit>}. */
    private record Choice(Visit.Test limit, boolean value) {}

    void add(Line line, Visit.Test limit) throws RuleException {
        switch (line.key()) {
            case "order" ->
                    deniesByDefault.add(new Choice(limit, !line.keyword(0).startsWith("deny")));
            case "satisfy" -> satisfiesAny.add(new Choice(limit, line.keyword(0).equals("any")));
            default -> {
                if (!line.keyword(0).equals("from") || line.from(1).isEmpty()) {
                    throw line.refuse("needs 'from' and an address");
                }
                for (String client : line.from(1)) {
                    // People write comments here, which Apache reads as host names.
                    if (client.startsWith("#")) {
                        break;
                    }
                    Visit.Test test = test(line, client);
                    (line.key().equals("allow") ? allowed : denied)
                            .add(visit -> limit.holds(visit) && test.holds(visit));
                }
            }
        }
    }

    private static Visit.Test test(Line line, String client) throws RuleException {
        if (client.equalsIgnoreCase("all")) {
            return _ -> true;
        } else if (client.equalsIgnoreCase("localhost")) {
            return Requirements.isFrom(line, List.of("127.0.0.1", "::1"));
        } else if (client.equalsIgnoreCase("none")) {
            // A common way to write that no client matches. Apache reads it as a host name.
            return _ -> false;
        } else if (client.startsWith("env=")) {
            String name = client.replaceFirst("env=!?", "");
            return visit -> visit.environment().containsKey(name) != client.startsWith("env=!");
        }
        return Requirements.isFrom(line, List.of(client));
    }

    /** Combines these rules with the result of {@code Require}. */
    boolean admits(Visit visit, boolean required) throws RuleException {
        boolean allows = any(allowed, visit);
        boolean denies = any(denied, visit);
        boolean admitted = last(deniesByDefault, visit) ? allows && !denies : allows || !denies;
        return last(satisfiesAny, visit) ? admitted || required : admitted && required;
    }

    private static boolean any(List<Visit.Test> tests, Visit visit) throws RuleException {
        for (Visit.Test test : tests) {
            if (test.holds(visit)) {
                return true;
            }
        }
        return false;
    }

    private static boolean last(List<Choice> choices, Visit visit) throws RuleException {
        for (Choice choice : choices.reversed()) {
            if (choice.limit.holds(visit)) {
                return choice.value;
            }
        }
        return false;
    }
}
