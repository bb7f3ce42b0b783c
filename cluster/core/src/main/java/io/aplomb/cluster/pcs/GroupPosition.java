package io.aplomb.cluster.pcs;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in a group at which to insert resources.
 *
 * @param group the group id
 * @param neighbour the adjacent resource; empty for the end
 * @param after whether to insert after it rather than before
 */
record GroupPosition(String group, String neighbour, boolean after) {

    private static final Pattern NUMBERED = Pattern.compile(".*?(\\d+)");

    /**
     * Returns the position that {@code --before} or {@code --after} specifies.
     *
     * @throws InvalidCommand if the adjacent resource does not exist
     */
    static GroupPosition of(String group, Invocation call) {
        PcsOptions options = call.options();
        String neighbour = options.value("--after").or(() -> options.value("--before")).orElse("");
        CibEdit cib = call.cib();
        if (!neighbour.isEmpty() && !cib.exists(neighbour)) {
            call.reports().error("'" + neighbour + "' does not exist");
            call.reports().stopOnErrors();
        }
        if (!cib.exists(group)) {
            Ids.check(group, "group name", call.reports());
            cib.reserve(group);
        }
        return new GroupPosition(group, neighbour, !options.has("--before"));
    }

    /** Validates and inserts resources that are not currently in the CIB. */
    void insert(List<Element> resources, Invocation call) {
        check(resources, call);
        call.reports().stopOnErrors();
        insert(resources, call.cib());
    }

    /** Inserts resources that are not currently in the CIB, without validation. */
    void insert(List<Element> resources, CibEdit cib) {
        if (!cib.exists(group)) {
            cib.add("resources", Element.of("group", Map.of("id", group)));
        }
        cib.change(group, element -> element.withChildren(placed(element, resources)));
    }

    private List<Element> placed(Element element, List<Element> resources) {
        List<Element> children = new ArrayList<>(element.children());
        int index = children.size();
        for (int i = 0; i < children.size(); i++) {
            if (!neighbour.isEmpty() && children.get(i).id().equals(neighbour)) {
                index = after ? i + 1 : i;
            }
        }
        children.addAll(index, resources);
        return children;
    }

    /** Reports the errors that prevent inserting the resources here. */
    void check(List<Element> resources, Invocation call) {
        Optional<Element> found = call.cib().find(group);
        if (found.isPresent() && !found.get().is("group")) {
            call.reports().error("'" + group + "' is not a group");
            return;
        }
        List<String> ids = resources.stream().map(Element::id).toList();
        List<String> members = new ArrayList<>();
        found.ifPresent(
                element -> element.children("primitive").forEach(child -> members.add(child.id())));
        checkMembers(ids, members, call.reports());
        if (!neighbour.isEmpty() && !members.contains(neighbour)) {
            call.reports()
                    .error(
                            "There is no resource '%s' in the group '%s', cannot add resources next to it"
                                    .formatted(neighbour, group));
        }
        if (ids.contains(neighbour)) {
            call.reports().error("Cannot put resource '" + neighbour + "' next to itself");
        }
    }

    private void checkMembers(List<String> ids, List<String> members, Reports reports) {
        if (ids.isEmpty()) {
            reports.error(
                    "Cannot modify group '" + group + "', no resources to add or remove specified");
        }
        Set<String> seen = new HashSet<>();
        Set<String> duplicates = new TreeSet<>();
        Set<String> present = new TreeSet<>();
        for (String id : ids) {
            if (!seen.add(id)) {
                duplicates.add(id);
            }
            if (members.contains(id) && neighbour.isEmpty()) {
                present.add(id);
            }
        }
        if (!duplicates.isEmpty()) {
            reports.error(
                    "Resources to add or remove must be unique, duplicate resources: "
                            + ListFormatter.list(duplicates));
        }
        if (!present.isEmpty()) {
            reports.error(
                    "Cannot add %s %s, %s already present in group '%s'"
                            .formatted(
                                    ListFormatter.plural(present, "resource"),
                                    ListFormatter.list(present),
                                    present.size() == 1 ? "it is" : "they are",
                                    group));
        }
    }

    /**
     * Suggests the intended resource: the only one with the same trailing number, or else the one
     * with the most similar name.
     */
    static Optional<String> suggest(String id, CibEdit cib) {
        List<String> ids = new ArrayList<>();
        cib.all(element -> element.is("primitive")).forEach(element -> ids.add(element.id()));
        Matcher number = NUMBERED.matcher(id);
        if (number.matches()) {
            List<String> same = new ArrayList<>();
            for (String other : ids) {
                Matcher otherNumber = NUMBERED.matcher(other);
                if (otherNumber.matches() && otherNumber.group(1).equals(number.group(1))) {
                    same.add(other);
                }
            }
            if (same.size() == 1) {
                return Optional.of(same.getFirst());
            }
        }
        return Suggestions.nearest(id, ids);
    }
}
