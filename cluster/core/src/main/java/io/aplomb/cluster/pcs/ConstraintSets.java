package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parsed resource sets: {@code A B [OPTIONS] [set C ... [OPTIONS]] [setoptions OPTIONS]}.
 *
 * @param sets at least one, none of them empty
 * @param constraintOptions the options after {@code setoptions}
 */
record ConstraintSets(List<ResourceSet> sets, Map<String, String> constraintOptions) {

    private static final String ROLE = "role";
    private static final Set<String> BOOLEANS = Set.of("true", "false");

    /** Set options. Pacemaker's schema allows all of them for every kind of constraint. */
    private static final Map<String, Set<String>> OPTIONS =
            Map.of(
                    "action",
                    Set.of("start", "stop", "promote", "demote"),
                    "require-all",
                    BOOLEANS,
                    ROLE,
                    Set.copyOf(Roles.ALL),
                    "sequential",
                    BOOLEANS);

    /** One resource set. */
    record ResourceSet(List<String> resources, Map<String, String> options) {}

    /** Parses the arguments after {@code set}. */
    static ConstraintSets parse(Invocation call) {
        List<List<String>> parts = split(call.args(), "setoptions");
        if (parts.size() > 2) {
            throw InvalidCommand.because("Keyword 'setoptions' may be mentioned at most once");
        }
        if (parts.getFirst().isEmpty()) {
            throw InvalidCommand.usage();
        }
        List<ResourceSet> sets = new ArrayList<>();
        for (List<String> args : split(parts.getFirst(), "set")) {
            List<String> resources = args.stream().filter(arg -> arg.indexOf('=') < 0).toList();
            List<String> options = args.stream().filter(arg -> arg.indexOf('=') >= 0).toList();
            sets.add(new ResourceSet(resources, PcsArguments.pairs(options)));
        }
        if (sets.stream().anyMatch(set -> set.resources().isEmpty())) {
            throw InvalidCommand.usage();
        }
        return new ConstraintSets(
                sets, parts.size() < 2 ? Map.of() : PcsArguments.pairs(parts.getLast()));
    }

    private static List<List<String>> split(List<String> args, String separator) {
        List<List<String>> parts = new ArrayList<>();
        parts.add(new ArrayList<>());
        for (String arg : args) {
            if (arg.equals(separator)) {
                parts.add(new ArrayList<>());
            } else {
                parts.getLast().add(arg);
            }
        }
        return parts;
    }

    /**
     * Returns the validated constraint options, including an id.
     *
     * @param allowed the allowed options other than the id
     * @param kind the constraint kind, for generating the id
     */
    Map<String, String> options(Set<String> allowed, String kind, Invocation call) {
        Set<String> names = new TreeSet<>(allowed);
        names.add("id");
        Constraints.requireOptions(constraintOptions.keySet(), names);
        Map<String, String> options = new LinkedHashMap<>(constraintOptions);
        if (options.containsKey("id")) {
            ConstraintIds.requireNewInSet(options.get("id"), call);
        } else {
            options.put("id", call.cib().newId(ConstraintIds.proposedForSets(kind, resources())));
        }
        return options;
    }

    private List<String> resources() {
        List<String> resources = new ArrayList<>();
        sets.forEach(set -> resources.addAll(set.resources()));
        return resources;
    }

    /** Adds the constraint. */
    PcsResult add(String name, Map<String, String> options, Invocation call) {
        Element constraint = Element.of(name, options);
        for (ResourceSet set : sets) {
            check(set.options(), call);
            set.resources().forEach(resource -> ConstraintTargets.requireInSet(resource, call));
        }
        if (name.equals(OrderCommands.NAME)) {
            ConstraintTargets.requireNotInOneGroup(resources(), call.cib());
        }
        for (ResourceSet set : sets) {
            constraint = constraint.withChild(element(set, constraint.id(), call));
        }
        List<List<String>> members = members(constraint);
        Element added = constraint;
        Constraints.reportDuplicates(
                added,
                other ->
                        members(other).equals(members)
                                && other.attribute("ticket", "")
                                        .equals(added.attribute("ticket", "")),
                call);
        call.cib().add("constraints", added);
        return call.done();
    }

    private static void check(Map<String, String> options, Invocation call) {
        Reports reports = call.reports();
        List<String> unknown = OptionChecks.unknown(options.keySet(), OPTIONS.keySet());
        if (!unknown.isEmpty()) {
            reports.error(OptionChecks.invalidNames(unknown, OPTIONS.keySet(), "set"));
        }
        for (String name : new TreeSet<>(OPTIONS.keySet())) {
            OptionChecks.oneOf(name, options, OPTIONS.getOrDefault(name, Set.of()), reports);
        }
        String role = options.getOrDefault(ROLE, "");
        if (Roles.isLegacy(role)) {
            reports.deprecation(
                    ("Value '%s' of option role is deprecated and should not be used, use '%s'"
                                    + " value instead")
                            .formatted(role, Roles.primary(role)));
        }
        reports.stopOnErrors();
    }

    private static Element element(ResourceSet set, String constraintId, Invocation call) {
        Map<String, String> attributes = new LinkedHashMap<>(set.options());
        attributes.computeIfPresent(
                ROLE, (name, role) -> Roles.forCib(role, Schema.hasCurrentRoleNames(call.cib())));
        attributes.put("id", call.cib().newId(constraintId + "_set"));
        List<Element> references = new ArrayList<>();
        for (String resource : set.resources()) {
            references.add(Element.of("resource_ref", Map.of("id", resource)));
        }
        return new Element("resource_set", attributes, references, 0);
    }

    private static List<List<String>> members(Element constraint) {
        List<List<String>> members = new ArrayList<>();
        for (Element set : constraint.children("resource_set")) {
            members.add(set.children("resource_ref").stream().map(Element::id).toList());
        }
        return members;
    }
}
