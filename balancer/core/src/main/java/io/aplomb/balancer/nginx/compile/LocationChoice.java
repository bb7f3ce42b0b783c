package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.SiteAction;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generator of the rules that select the location for a path. Within one block, the order is: an
 * exact match, a regular expression nested in the longest prefix, the first regular expression, and
 * finally the innermost prefix.
 */
final class LocationChoice {

    /** The number of the selected location. */
    static final String LOCATION = "var(txn.location)";

    private final SectionDraft rules;
    private final LocalResponses responses;
    private final NginxDiagnostics findings;

    LocationChoice(SectionDraft rules, LocalResponses responses, NginxDiagnostics findings) {
        this.rules = rules;
        this.responses = responses;
        this.findings = findings;
    }

    static RuleCondition inside(Location location) {
        return RuleCondition.ALWAYS.and(LOCATION, "-m", "int", "" + location.number());
    }

    /** Writes the search for requests that currently have no location. */
    void write(VirtualServer server, RuleCondition guard, Interpolator text) {
        RuleCondition open = guard.andNot(LOCATION, "-m", "found");
        String named = "var(" + SiteAction.NAMED + ")";
        for (Location each : server.namedLocations()) {
            select(open.and(named, "-m", "str", "--", each.pattern()), each, "txn.location");
        }
        responses.error(open.and(named, "-m", "found"), server.at(), 500);
        List<Location> all = server.locations();
        if (server.allLocations().stream()
                .noneMatch(each -> each.kind().isExpression() || !each.nested().isEmpty())) {
            exact(all, open, text);
            prefixes(all).forEach(each -> select(matching(open, each), each, "txn.location"));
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
        responses.error(open, server.at(), 404);
    }

    private static int depth(List<Location> all) {
        return all.stream()
                .filter(each -> !each.nested().isEmpty())
                .mapToInt(each -> 1 + depth(each.nested()))
                .max()
                .orElse(0);
    }

    private void among(List<Location> all, RuleCondition open, int depth, Interpolator text) {
        exact(all, open, text);
        String longest = "var(" + prefix(depth) + ")";
        RuleCondition unknown = open.andNot(longest, "-m", "found");
        prefixes(all).forEach(each -> select(matching(unknown, each), each, prefix(depth)));
        RuleCondition searching = open;
        for (Location each : prefixes(all)) {
            String number = "" + each.number();
            among(each.nested(), open.and(longest, "-m", "int", number), depth + 1, text);
            if (each.kind() == Location.Kind.PREFERRED) {
                searching = searching.andNot(longest, "-m", "int", number);
            }
        }
        expressions(all, searching);
    }

    private void expressions(List<Location> all, RuleCondition open) {
        for (Location each : all) {
            if (each.kind().isExpression()) {
                expressions(each.nested(), matching(open, each));
                select(matching(open, each), each, "txn.location");
            }
        }
    }

    private void exact(List<Location> all, RuleCondition open, Interpolator text) {
        all.stream()
                .filter(each -> each.kind() == Location.Kind.EXACT)
                .forEach(each -> select(matching(open, each), each, "txn.location"));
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

    private static RuleCondition matching(RuleCondition guard, Location location) {
        List<String> tokens = new ArrayList<>(List.of(Variables.URI));
        tokens.addAll(location.match());
        return guard.and(tokens.toArray(String[]::new));
    }

    private void select(RuleCondition guard, Location location, String variable) {
        rules.add(
                guard,
                location.at(),
                "http-request",
                "set-var(" + variable + ")",
                "int(" + location.number() + ")");
    }

    /**
     * Returns whether nginx would redirect {@code /shop} to this location {@code /shop/}, which it
     * does if the location is proxied and {@code /shop} has none of its own.
     */
    private static boolean needsSlash(Location location, List<Location> all) {
        String pattern = location.pattern();
        return location.kind().isPrefix()
                && pattern.length() > 1
                && pattern.endsWith("/")
                && location.pass().isPresent()
                && prefixes(all).stream().noneMatch(each -> pattern.equals(each.pattern() + "/"));
    }

    private void addSlash(RuleCondition open, Location location, Interpolator text)
            throws InvalidLineException {
        String path = location.pattern().substring(0, location.pattern().length() - 1);
        select(open.and(Variables.URI, "-m", "str", "--", path), location, "txn.location");
        responses.redirect(
                inside(location).and(Variables.URI, "-m", "str", "--", path),
                location.at(),
                text.format(location.at(), location.pattern() + "$is_args$args"),
                301);
    }
}
