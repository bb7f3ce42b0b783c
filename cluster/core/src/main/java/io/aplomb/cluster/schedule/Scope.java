package io.aplomb.cluster.schedule;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a status is told of: some nodes or all, some resources or all.
 *
 * @param nodes names; empty for all
 * @param resources as they are shown, without the number of an instance that has none; empty for
 *     all
 */
record Scope(Optional<Set<String>> nodes, Optional<Set<String>> resources) {
    static final Scope ALL = new Scope(Optional.empty(), Optional.empty());

    /** What two words mean, each a name or a tag; empty for all. Nothing has an unknown name. */
    static Scope of(Cluster cluster, String node, String resource) {
        return new Scope(nodes(cluster, node), resources(cluster, resource));
    }

    private static Optional<Set<String>> nodes(Cluster cluster, String word) {
        if (word.isEmpty()) {
            return Optional.empty();
        }
        Node node = cluster.node(word);
        return Optional.of(
                node != null
                        ? Set.of(node.name)
                        : Set.copyOf(cluster.tags.getOrDefault(word, List.of())));
    }

    private static Optional<Set<String>> resources(Cluster cluster, String word) {
        if (word.isEmpty()) {
            return Optional.empty();
        }
        Set<String> names = new LinkedHashSet<>();
        for (Resource resource : cluster.resources) {
            resource.eachInTree(
                    each -> {
                        if (each.id.equals(word) || each.baseId().equals(word)) {
                            names.add(shownName(each));
                        }
                    });
        }
        return Optional.of(
                names.isEmpty() ? Set.copyOf(cluster.tags.getOrDefault(word, List.of())) : names);
    }

    /** The name of a resource for people: only instances that differ have a number. */
    static String shownName(Resource resource) {
        return resource.unique ? resource.id : resource.baseId();
    }

    boolean hasNode(String name) {
        return nodes.isEmpty() || nodes.get().contains(name);
    }

    boolean hasName(String resource) {
        return resources.isEmpty() || resources.get().contains(resource);
    }

    /** Whether a resource is meant: it, what it is in, or what is in it. */
    boolean has(Resource resource) {
        if (resources.isEmpty() || hasName(shownName(resource.top()))) {
            return true;
        }
        for (Resource outer = resource.parent; outer != null; outer = outer.parent) {
            if (hasName(shownName(outer))) {
                return true;
            }
        }
        boolean[] inside = new boolean[1];
        resource.eachInTree(each -> inside[0] |= hasName(shownName(each)));
        return inside[0];
    }

    /** Whether something runs on a node that is meant. */
    boolean isPlaceOf(Resource resource) {
        return nodes.isEmpty() || resource.nodesNow().stream().anyMatch(node -> hasNode(node.name));
    }
}
