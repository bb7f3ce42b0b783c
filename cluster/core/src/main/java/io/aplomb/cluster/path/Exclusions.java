package io.aplomb.cluster.path;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The committed list of the nodes that may not serve because of their network paths. Immutable.
 *
 * @param version rises with each change, also across the generations of a cluster
 * @param nodes the fault of each excluded node, by its name
 */
public record Exclusions(long version, Map<String, PathFault> nodes) {
    /** The list of a cluster that has never excluded a node. */
    public static final Exclusions NONE = new Exclusions(0, Map.of());

    /** Copies the map. */
    public Exclusions {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    Exclusions newer(Exclusions other) {
        return other.version > version ? other : this;
    }
}
