package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Generator of the rules that select the location for a path. Within one block, the order is: an exact match, a regular expression nested in the longest prefix, the first regular expression, and finally the innermost prefix. */
final class LocationChoice {

    /** The number of the selected location. */
    static final String PLACE = "var(txn.location)";

    private final SectionDraft rules;
    private final Answers answers;
    private final Findings findings;

    LocationChoice(SectionDraft rules, Answers answers, Findings findings) {
        this.rules = rules;
        this.answers = answers;
        this.findings = findings;
    }

    static Guard inside(Location location) {
        return Guard.ALWAYS.and(PLACE, "-m", "int", "" + location.number());
    }

    /** Writes the search for requests that currently have no location. */
    void write(VirtualServer server, Guard guard, Text text) {
        Guard open = guard.andNot(PLACE, "-m", "found");
        List<Location> all = server.locations();
        if (server.allLocations().stream()
                .noneMatch(each -> each.kind().isExpression() || !each.nested().isEmpty())) {
            exact(all, open, text);
            prefixes(all).forEach(each -> note(matching(open, each), each, "txn.location"));
        } else {
            among(all, open, 0, text);
            for (int i = depth(all); i >= 0; i--) {
                rules.add(
                        open,
                        server.at(),
                        "http-request",
                        "set-var(txn.location)",
                        "var(" + prefix(i) + ")");
            }
        }
        answers.error(server.level(), open, server.at(), 404);
    }

    /** Resets the search state for the next search. */
    void forget(VirtualServer server, Guard guard) {
        for (int i = 0; i <= depth(server.locations()); i++) {
            rules.add(guard, server.at(), "http-request", "unset-var(" + prefix(i) + ")");
        }
        rules.add(guard, server.at(), "http-request", "unset-var(txn.location)");
    }

    private static int depth(List<Location> all) {
        return all.stream()
                .filter(each -> !each.nested().isEmpty())
                .mapToInt(each -> 1 + depth(each.nested()))
                .max()
                .orElse(0);
    }

    private void among(List<Location> all, Guard open, int depth, Text text) {
        exact(all, open, text);
        String longest = "var(" + prefix(depth) + ")";
        Guard unknown = open.andNot(longest, "-m", "found");
        prefixes(all).forEach(each -> note(matching(unknown, each), each, prefix(depth)));
        Guard searching = open;
        for (Location each : prefixes(all)) {
            String number = "" + each.number();
            among(each.nested(), open.and(longest, "-m", "int", number), depth + 1, text);
            if (each.kind() == Location.Kind.PREFERRED) {
                searching = searching.andNot(longest, "-m", "int", number);
            }
        }
        expressions(all, searching);
    }

    private void expressions(List<Location> all, Guard open) {
        for (Location each : all) {
            if (each.kind().isExpression()) {
                expressions(each.nested(), matching(open, each));
                note(matching(open, each), each, "txn.location");
            }
        }
    }

    private void exact(List<Location> all, Guard open, Text text) {
        all.stream()
                .filter(each -> each.kind() == Location.Kind.EXACT)
                .forEach(each -> note(matching(open, each), each, "txn.location"));
        all.stream()
                .filter(each -> needsSlash(each, all))
                .forEach(each -> findings.each(() -> addSlash(open, each, text)));
    }

    private static List<Location> prefixes(List<Location> all) {
        return all.stream()
                .filter(each -> each.kind().isPrefix())
                .sorted(Comparator.comparingInt(each -> -each.pattern().length()))
                .toList();
    }

    private static String prefix(int depth) {
        return "txn.prefix" + depth;
    }

    private static Guard matching(Guard guard, Location location) {
        List<String> words = new ArrayList<>(List.of(Variables.URI));
        words.addAll(location.match());
        return guard.and(words.toArray(String[]::new));
    }

    private void note(Guard guard, Location location, String variable) {
        rules.add(
                guard,
                location.at(),
                "http-request",
                "set-var(" + variable + ")",
                "int(" + location.number() + ")");
    }

    /** Returns whether nginx would redirect {@code /shop} to this location {@code /shop/}, which it does if the location is proxied and {@code /shop} has none of its own. */
    private static boolean needsSlash(Location location, List<Location> all) {
        String pattern = location.pattern();
        return location.kind().isPrefix()
                && pattern.length() > 1
                && pattern.endsWith("/")
                && location.pass().isPresent()
                && prefixes(all).stream().noneMatch(each -> pattern.equals(each.pattern() + "/"));
    }

    private void addSlash(Guard open, Location location, Text text) throws Refusal {
        String path = location.pattern().substring(0, location.pattern().length() - 1);
        note(open.and(Variables.URI, "-m", "str", "--", path), location, "txn.location");
        answers.redirect(
                inside(location).and(Variables.URI, "-m", "str", "--", path),
                location.at(),
                text.format(location.at(), location.pattern() + "$is_args$args"),
                301,
                text);
    }
}
