package io.aplomb.cluster.path;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of a {@link PathReport} that comes from the daemon. It reaches nodes that the replicated
 * log does not. Immutable.
 *
 * @param exclusions the newest list that the node knows
 * @param resigned the leaders that have just excluded themselves: this node, or one that it hears
 * @param ports the results of the node's connections to the database port
 */
public record DaemonReport(
        Exclusions exclusions, Map<String, PathFault> resigned, PortChecks.Result ports) {
    static final DaemonReport ABSENT =
            new DaemonReport(Exclusions.NONE, Map.of(), PortChecks.Result.NONE);

    /** Copies the map. */
    public DaemonReport {
        resigned = Collections.unmodifiableMap(new TreeMap<>(resigned));
    }
}
