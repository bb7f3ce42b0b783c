package io.aplomb.platform.compile;

import io.aplomb.base.Check;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.model.Element;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of the cluster's configuration that the platform owns: a resource with its constraints, an
 * alert, or one constraint. Two definitions are equal if the cluster would treat them alike.
 *
 * @param id the id of the resource, the alert or the constraint
 */
public record Definition(String id, List<Element> elements) {
    /** The prefix of the ids of the platform's constraints and alerts. */
    static final String PREFIX = "platform-";

    /** The suffixes of the ids of a resource's constraints. */
    private static final List<String> CONSTRAINTS =
            List.of(
                    "location",
                    "ban",
                    "after-files",
                    "with-files",
                    "after-address",
                    "with-address",
                    "with-balancer");

    /** The meta attributes that belong to the administrator. */
    private static final Set<String> STATES = Set.of("target-role", "is-managed", "maintenance");

    private static final String CONFIGURATION = "configuration";
    private static final List<String> SECTIONS = List.of("resources", "constraints", "alerts");

    /** Copies the list. */
    public Definition {
        elements = List.copyOf(elements);
    }

    /** Returns the definition that a CIB has for an id. */
    public static Optional<Definition> find(Element cib, String id) {
        Set<String> ids = ids(id);
        List<Element> found =
                members(cib)
                        .filter(each -> ids.contains(each.id()))
                        .map(Definition::normalized)
                        .sorted(Comparator.comparing(Element::id))
                        .toList();
        return Optional.of(new Definition(id, found))
                .filter(_ -> found.stream().anyMatch(each -> each.id().equals(id)));
    }

    /** Returns the ids of a CIB's alerts that the platform owns. */
    public static List<String> alerts(Element cib) {
        return members(cib)
                .filter(each -> each.is("alert") && each.id().startsWith(PREFIX))
                .map(Element::id)
                .toList();
    }

    /** Returns whether an administrator has disabled a resource, or does not let it be managed. */
    public static boolean isHeld(Element cib, String id) {
        return members(cib)
                .filter(each -> each.id().equals(id))
                .map(Definition::metaAttributes)
                .anyMatch(meta ->
                        "Stopped".equals(meta.get("target-role"))
                                || "false".equals(meta.get("is-managed"))
                                || "true".equals(meta.get("maintenance")));
    }

    /** Returns whether it defines an instance, a worker or a job. */
    public boolean isOfAnApplication() {
        return metaAttributes(main()).containsKey(Instance.APPLICATION);
    }

    /** Returns whether a CIB has a node in standby. */
    public static boolean isStandby(Element cib, String node) {
        return hasAttribute(cib, node, "standby", "on");
    }

    /** Returns whether a node has a permanent attribute with a value. */
    public static boolean hasAttribute(Element cib, String node, String name, String value) {
        return cib.childOrEmpty(CONFIGURATION).childOrEmpty("nodes").children().stream()
                .filter(each -> node.equals(each.attribute("uname")))
                .anyMatch(each -> value.equals(pairs(each, "instance_attributes").get(name)));
    }

    static Stream<Element> members(Element cib) {
        return SECTIONS.stream()
                .flatMap(name ->
                        cib.childOrEmpty(CONFIGURATION).childOrEmpty(name).children().stream());
    }

    static String constraint(String resource, String suffix) {
        Check.argument(CONSTRAINTS.contains(suffix), "unknown kind of constraint");
        return PREFIX + resource + "-" + suffix;
    }

    private static Set<String> ids(String id) {
        return Stream.concat(Stream.of(id), CONSTRAINTS.stream().map(each -> constraint(id, each)))
                .collect(Collectors.toSet());
    }

    private static Element normalized(Element element) {
        List<Element> children =
                element.children().stream()
                        .filter(each ->
                                !each.is("nvpair") || !STATES.contains(each.attribute("name", "")))
                        .map(Definition::normalized)
                        // The cluster appends a new element, wherever the definition has it.
                        .sorted(
                                Comparator.comparing(
                                        each -> each.is("nvpair") ? each.id() : each.name()))
                        .toList();
        return new Element(element.name(), element.attributes(), children, 0);
    }

    /** Returns the machines on which its constraints let its resource run. */
    public List<String> machines() {
        List<String> banned = namedIn("ban").toList();
        return namedIn("location").filter(machine -> !banned.contains(machine)).toList();
    }

    private Stream<String> namedIn(String suffix) {
        return elements.stream()
                .filter(element -> element.id().equals(constraint(id, suffix)))
                .flatMap(location -> location.childOrEmpty("rule").children("expression").stream())
                .map(expression -> expression.attribute("value", ""));
    }

    /** Returns the parameters of its resource. */
    public Map<String, String> parameters() {
        return pairs(main(), "instance_attributes");
    }

    static Map<String, String> metaAttributes(Element resource) {
        return pairs(resource, "meta_attributes");
    }

    private static Map<String, String> pairs(Element resource, String set) {
        Map<String, String> pairs = new HashMap<>();
        for (Element pair : resource.childOrEmpty(set).children("nvpair")) {
            pairs.put(pair.attribute("name", ""), pair.attribute("value", ""));
        }
        return pairs;
    }

    /** Returns the resource, the alert or the constraint itself. */
    Element main() {
        return elements.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    }

    /** Returns a copy with other values for some of the parameters that it has. */
    public Definition withParameters(Map<String, String> values) {
        UnaryOperator<Element> pair =
                each ->
                        each.with(
                                "value",
                                values.getOrDefault(
                                        each.attribute("name", ""), each.attribute("value", "")));
        UnaryOperator<Element> set =
                each -> each.withChildren(each.children().stream().map(pair).toList());
        return new Definition(
                id,
                elements.stream()
                        .map(each ->
                                each.id().equals(id) && !values.isEmpty()
                                        ? withChild(each, "instance_attributes", set)
                                        : each)
                        .toList());
    }

    /** Returns a copy whose resource has a parameter, which it may have lacked. */
    Definition withParameter(String name, String value) {
        Element pair =
                Element.of("nvpair", Map.of())
                        .with("id", id + "-instance_attributes-" + name)
                        .with("name", name)
                        .with("value", value);
        UnaryOperator<Element> set =
                each ->
                        each.withoutChildren(known -> name.equals(known.attribute("name")))
                                .withChild(pair);
        return new Definition(
                id,
                elements.stream()
                        .map(each ->
                                each.id().equals(id)
                                        ? normalized(withChild(each, "instance_attributes", set))
                                        : each)
                        .toList());
    }

    /** Returns the former values of secrets that its resource still gets. */
    public FormerSecrets formerSecrets() {
        return FormerSecrets.of(main());
    }

    /**
     * Returns a copy of the definition of an application's resource that gets other former values.
     */
    public Definition with(FormerSecrets former) {
        return new Definition(
                id,
                elements.stream()
                        .map(each -> each.id().equals(id) ? normalized(former.in(each)) : each)
                        .toList());
    }

    /** Returns a copy with a constraint, which replaces any that has the same id. */
    Definition with(Definition constraint) {
        return new Definition(
                id,
                Stream.concat(
                                elements.stream().filter(each -> !each.id().equals(constraint.id)),
                                constraint.elements.stream())
                        .sorted(Comparator.comparing(Element::id))
                        .toList());
    }

    /** Returns a copy whose resource does not start. */
    public Definition disabled() {
        Element pair =
                Element.of("nvpair", Map.of())
                        .with("id", id + "-meta_attributes-target-role")
                        .with("name", "target-role")
                        .with("value", "Stopped");
        return new Definition(
                id,
                elements.stream()
                        .map(each ->
                                each.id().equals(id)
                                        ? withChild(
                                                each,
                                                "meta_attributes",
                                                meta -> meta.withChild(pair))
                                        : each)
                        .toList());
    }

    /** Returns a CIB in which this definition replaces the one with its id. */
    public Element installedIn(Element cib) {
        return withChild(
                cib,
                CONFIGURATION,
                configuration -> {
                    Element changed = configuration;
                    for (String name : SECTIONS) {
                        if (changed.child(name).isPresent() || !inSection(name).isEmpty()) {
                            changed = withChild(changed, name, this::installedInSection);
                        }
                    }
                    return changed;
                });
    }

    private Element installedInSection(Element section) {
        Set<String> ids = ids(id);
        Map<String, Element> children = new LinkedHashMap<>();
        section.children().forEach(each -> children.put(each.id(), each));
        List<Element> wanted = inSection(section.name());
        wanted.forEach(each -> ids.remove(each.id()));
        children.keySet().removeAll(ids);
        wanted.forEach(each -> children.put(each.id(), each));
        return section.withChildren(List.copyOf(children.values()));
    }

    private List<Element> inSection(String name) {
        return elements.stream().filter(each -> section(each).equals(name)).toList();
    }

    private static String section(Element element) {
        return switch (element.name()) {
            case "primitive" -> "resources";
            case "alert" -> "alerts";
            default -> "constraints";
        };
    }

    private static Element withChild(Element parent, String name, UnaryOperator<Element> change) {
        return parent.withChanged(child -> child.is(name), Element.of(name, Map.of()), change);
    }
}
