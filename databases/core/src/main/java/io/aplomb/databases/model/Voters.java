package io.aplomb.databases.model;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas that may have acknowledged a write. Immutable.
 *
 * <p>If {@code synchronous} is true, every acknowledged write is at or before {@code floor}, or is
 * in the log of at least one of the nodes. The log of each of them is a prefix of the primary's.
 *
 * @param synchronous false from before the primary stops waiting for replicas, until it waits again
 *     and one of them has all earlier writes
 * @param floor the position at which the current history was last promoted
 */
public record Voters(Set<String> nodes, boolean synchronous, Position floor) {
    /** Copies the set. */
    public Voters {
        nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
    }

    /** Returns whether the loss of the primary would lose no acknowledged write. */
    public boolean allowFailover() {
        return synchronous && !nodes.isEmpty();
    }
}
