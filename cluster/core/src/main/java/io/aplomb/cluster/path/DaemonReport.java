package io.aplomb.cluster.path;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of a {@link PathReport} that comes from the daemon. It reaches nodes that the replicated
 * log does not. Immutable.
 *
 * @param exclusions the newest list that the node knows
 * @param resigned the leaders that have just excluded themselves: this node, or one that it hears
 * @param ports the results of the node's connections to the database port
 * @param unusable the nodes that could have no session even with good paths: this node, or those
 *     that it hears
 */
public record DaemonReport(
        Exclusions exclusions,
        Map<String, PathFault> resigned,
        PortChecks.Result ports,
        Set<String> unusable) {
    static final DaemonReport ABSENT =
            new DaemonReport(Exclusions.NONE, Map.of(), PortChecks.Result.NONE, Set.of());

    /** Copies the collections. */
    public DaemonReport {
        resigned = Collections.unmodifiableMap(new TreeMap<>(resigned));
        unusable = Collections.unmodifiableSet(new TreeSet<>(unusable));
    }
}
