package io.aplomb.api.admin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The description from which a replica set is created. Immutable.
 *
 * @param engine the engine's label, such as {@code postgresql}
 * @param primary the node whose data the others copy
 * @param options the options of {@code aplomb db create}, by label
 */
public record ReplicaSetSpec(
        String name,
        String engine,
        List<String> nodes,
        String primary,
        Map<String, String> options) {
    private static final String ENGINE = "engine";
    private static final String NODES = "nodes";

    /** Copies the collections. */
    public ReplicaSetSpec {
        nodes = List.copyOf(nodes);
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Reads a {@link #definition}. The first node is the primary. */
    public static ReplicaSetSpec of(String name, List<String> definition) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String each : definition) {
            options.put(
                    each.substring("--".length(), each.indexOf('=')),
                    each.substring(each.indexOf('=') + 1));
        }
        String engine = options.getOrDefault(ENGINE, "");
        List<String> nodes = List.of(options.getOrDefault(NODES, "").split(",", -1));
        options.keySet().removeAll(List.of(ENGINE, NODES));
        return new ReplicaSetSpec(name, engine, nodes, nodes.getFirst(), options);
    }

    /**
     * Returns the form that a backup keeps: the engine, the nodes and the options, each as {@code
     * --NAME=VALUE}.
     */
    public List<String> definition() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(ENGINE, engine);
        all.put(NODES, String.join(",", nodes));
        all.putAll(options);
        return all.entrySet().stream()
                .map(each -> "--" + each.getKey() + "=" + each.getValue())
                .toList();
    }

    /** Returns a copy with other nodes. */
    public ReplicaSetSpec on(List<String> otherNodes, String otherPrimary) {
        return new ReplicaSetSpec(name, engine, otherNodes, otherPrimary, options);
    }
}
