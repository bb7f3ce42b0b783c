package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats constraints as {@code pcs constraint --output-format=json} of pcs 0.12 does: eight lists,
 * with set constraints separate. pcs 0.11 has no such format.
 */
final class ConstraintJson {
    /** The JSON list names, by element name. */
    private static final Map<String, String> LISTS =
            Map.of(
                    "rsc_location", "location",
                    "rsc_colocation", "colocation",
                    "rsc_order", "order",
                    "rsc_ticket", "ticket");

    private ConstraintJson() {}

    /**
     * Returns the JSON for the given kinds of constraint.
     *
     * @param kinds the element names
     */
    static String of(CibEdit cib, List<String> kinds) {
        Map<String, Object> lists = new LinkedHashMap<>();
        for (String kind : kinds) {
            String list = String.valueOf(LISTS.get(kind));
            List<Object> plain = new ArrayList<>();
            List<Object> withSets = new ArrayList<>();
            for (Element constraint : cib.section("constraints").children(kind)) {
                boolean sets = !constraint.children("resource_set").isEmpty();
                (sets ? withSets : plain).add(sets ? withSets(constraint) : plain(constraint));
            }
            lists.put(list, plain);
            lists.put(list + "_set", withSets);
        }
        return PcsJson.text(lists) + "\n";
    }

    private static Map<String, Object> plain(Element constraint) {
        Map<String, Object> json = new LinkedHashMap<>();
        switch (constraint.name()) {
            case "rsc_location" ->
                    put(json, constraint, "resource_id=rsc resource_pattern=rsc-pattern role");
            case "rsc_colocation" ->
                    put(
                            json,
                            constraint,
                            "resource_id=rsc with_resource_id=with-rsc"
                                    + " node_attribute=node-attribute resource_role=rsc-role"
                                    + " with_resource_role=with-rsc-role resource_instance=rsc-instance"
                                    + " with_resource_instance=with-rsc-instance");
            case "rsc_order" ->
                    put(
                            json,
                            constraint,
                            "first_resource_id=first then_resource_id=then"
                                    + " first_action=first-action then_action=then-action"
                                    + " first_resource_instance=first-instance"
                                    + " then_resource_instance=then-instance");
            default -> put(json, constraint, "resource_id=rsc role=rsc-role");
        }
        json.put("attributes", attributes(constraint));
        return json;
    }

    private static Map<String, Object> withSets(Element constraint) {
        Map<String, Object> json = new LinkedHashMap<>();
        List<Object> sets = new ArrayList<>();
        for (Element set : constraint.children("resource_set")) {
            Map<String, Object> one = new LinkedHashMap<>();
            put(
                    one,
                    set,
                    "set_id=id sequential require_all=require-all ordering action role score kind");
            one.put(
                    "resources_ids",
                    set.children("resource_ref").stream().map(Element::id).toList());
            sets.add(one);
        }
        json.put("resource_sets", sets);
        json.put("attributes", attributes(constraint));
        return json;
    }

    private static Map<String, Object> attributes(Element constraint) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("constraint_id", constraint.id());
        switch (constraint.name()) {
            case "rsc_location" -> {
                put(json, constraint, "score node");
                json.put("rules", rules(constraint.children("rule")));
                json.put("lifetime", lifetime(constraint));
                put(json, constraint, "resource_discovery=resource-discovery");
            }
            case "rsc_colocation" -> {
                put(json, constraint, "score influence");
                json.put("lifetime", lifetime(constraint));
            }
            case "rsc_order" ->
                    put(json, constraint, "symmetrical require_all=require-all score kind");
            default -> put(json, constraint, "ticket loss_policy=loss-policy");
        }
        return json;
    }

    private static List<Object> lifetime(Element constraint) {
        return rules(constraint.childOrEmpty("lifetime").children("rule"));
    }

    /** Converts rules to JSON, with each rule also in pcs's rule syntax. */
    private static List<Object> rules(List<Element> rules) {
        List<Object> json = new ArrayList<>();
        for (Element rule : rules) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("id", rule.id());
            Map<String, Object> options = new LinkedHashMap<>(rule.attributes());
            options.remove("id");
            one.put("options", options);
            one.put("as_string", RuleText.normalized(rule));
            json.add(one);
        }
        return json;
    }

    /**
     * Copies attributes to JSON fields, with null for absent ones. {@code names} is a
     * space-separated list of {@code field=attribute} or plain names.
     */
    private static void put(Map<String, Object> json, Element element, String names) {
        for (String pair : names.split(" ", -1)) {
            String[] name = pair.split("=", 2);
            json.put(name[0], value(element.attribute(name[name.length - 1])));
        }
    }

    private static @Nullable Object value(@Nullable String text) {
        return "true".equals(text) || "false".equals(text) ? Boolean.valueOf(text) : text;
    }
}
