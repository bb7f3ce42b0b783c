package io.aplomb.cluster.pcs;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates the resources that a constraint refers to. For a member of a clone or bundle, the
 * constraint must name the clone or bundle unless {@code --force} is set.
 */
final class ConstraintTargets {

    private static final Set<String> CONTAINERS = Set.of("clone", "master", "bundle");
    private static final Set<String> MEMBERS = Set.of("primitive", "group");
    private static final Set<String> ALL =
            Set.of("clone", "master", "bundle", "primitive", "group");

    private ConstraintTargets() {}

    /** Rejects a resource that a plain constraint cannot refer to, with pcs's message for those. */
    static void require(String id, Invocation call) {
        if (call.cib().find(id, ALL).isEmpty()) {
            throw unknown("Resource '" + id + "' does not exist", id, call);
        }
        Optional<Element> container = containerOf(id, call.cib());
        if (container.isPresent() && !call.options().force()) {
            throw InvalidCommand.because(
                    "%s is a %s resource, you should use the %s id: %s when adding constraints. Use"
                                    .formatted(
                                            id,
                                            kind(container.get()),
                                            kind(container.get()),
                                            container.get().id())
                            + " --force to override.");
        }
    }

    /**
     * Like {@link #require}, for sets and tickets. With {@code --force}, a clone or bundle member
     * produces a warning.
     */
    static void requireInSet(String id, Invocation call) {
        if (call.cib().find(id, ALL).isEmpty()) {
            throw unknown(missingInSet(id, call.cib()), id, call);
        }
        Optional<Element> container = containerOf(id, call.cib());
        if (container.isPresent()) {
            String kind = kind(container.get());
            call.reports()
                    .forceable(
                            "%s is a %s resource, you should use the %s id: %s when adding constraints"
                                    .formatted(id, kind, kind, container.get().id()));
            if (!call.options().force()) {
                throw InvalidCommand.reported();
            }
        }
    }

    private static String missingInSet(String id, CibEdit cib) {
        String kinds = "bundle/clone/group/resource";
        return cib.exists(id)
                ? "'" + id + "' is not a " + kinds
                : kinds + " '" + id + "' does not exist";
    }

    private static InvalidCommand unknown(String reason, String id, Invocation call) {
        List<String> names = new ArrayList<>();
        call.cib().all(element -> ALL.contains(element.name())).forEach(e -> names.add(e.id()));
        return Suggestions.nearest(id, names)
                .map(found -> InvalidCommand.because(reason, "did you mean '" + found + "'?"))
                .orElseGet(() -> InvalidCommand.because(reason));
    }

    /** Returns the clone or bundle that contains a resource; empty for a clone or bundle itself. */
    private static Optional<Element> containerOf(String id, CibEdit cib) {
        if (cib.find(id, MEMBERS).isEmpty()) {
            return Optional.empty();
        }
        Optional<Element> ancestor = cib.parentOf(id);
        while (ancestor.isPresent() && !ancestor.get().id().isEmpty()) {
            if (CONTAINERS.contains(ancestor.get().name())) {
                return ancestor;
            }
            ancestor = cib.parentOf(ancestor.get().id());
        }
        return Optional.empty();
    }

    private static String kind(Element container) {
        return container.is("bundle") ? "bundle" : "clone";
    }

    /** Rejects resources of the same group, because the group already orders them. */
    static void requireNotInOneGroup(List<String> ids, CibEdit cib) {
        List<String> groups = new ArrayList<>();
        for (String id : Set.copyOf(ids)) {
            cib.find(id, Set.of("primitive"))
                    .flatMap(primitive -> cib.parentOf(primitive.id()))
                    .filter(parent -> parent.is("group"))
                    .ifPresent(group -> groups.add(group.id()));
        }
        if (Set.copyOf(groups).size() != groups.size()) {
            throw InvalidCommand.because(
                    "Cannot create an order constraint for resources in the same group");
        }
    }
}
