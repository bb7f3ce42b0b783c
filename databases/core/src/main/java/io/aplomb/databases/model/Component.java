package io.aplomb.databases.model;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The committed knowledge about a Galera cluster's primary component. Immutable.
 *
 * <p>Every acknowledged write is on the disk of one of the {@code writers}. The data of a server
 * that is in neither {@code nodes} nor {@code diverged} is a prefix of one of theirs.
 *
 * @param generation the epoch of the last bootstrap. It is part of the group's name, so that the
 *     processes of two bootstraps cannot connect
 * @param nodes the servers that may be in the primary component, or may have a write that the
 *     writers lack. A server is added before it starts
 * @param writers the last node that served, and those that have been elected since
 * @param view the servers and the arbitrator that the writer has last seen in the component
 * @param diverged the servers whose data may have writes that a bootstrap has given up
 * @param returns counts the times that a server which was down has begun to return
 * @param domain the domain of the binary log
 */
public record Component(
        long generation,
        Set<String> nodes,
        Set<String> writers,
        Set<String> view,
        Set<String> diverged,
        long returns,
        GtidDomain domain) {
    /** The value before the first bootstrap, and for the other engines. */
    public static final Component NONE =
            new Component(0, Set.of(), Set.of(), Set.of(), Set.of(), 0, GtidDomain.NONE);

    /** Copies the sets. */
    public Component {
        nodes = sorted(nodes);
        writers = sorted(writers);
        view = sorted(view);
        diverged = sorted(diverged);
    }

    private static Set<String> sorted(Set<String> names) {
        return Collections.unmodifiableSet(new TreeSet<>(names));
    }

    /** Returns the component that a single server begins in an epoch. */
    public Component bootstrapped(long epoch, String node) {
        Set<String> alone = Set.of(node);
        return new Component(epoch, alone, alone, alone, diverged, returns, domain);
    }

    /** Returns a copy with other servers. */
    public Component withNodes(Set<String> changed) {
        return new Component(generation, changed, writers, view, diverged, returns, domain);
    }

    /** Returns a copy with other writers. */
    public Component withWriters(Set<String> changed) {
        return new Component(generation, nodes, changed, view, diverged, returns, domain);
    }

    /** Returns a copy with another view. */
    public Component withView(Set<String> changed) {
        return new Component(generation, nodes, writers, changed, diverged, returns, domain);
    }

    /** Returns a copy with other diverged servers. */
    public Component withDiverged(Set<String> changed) {
        return new Component(generation, nodes, writers, view, changed, returns, domain);
    }

    /** Returns a copy that counts one more return. */
    public Component withReturn() {
        return new Component(generation, nodes, writers, view, diverged, returns + 1, domain);
    }

    /** Returns a copy in another GTID domain. */
    public Component withDomain(GtidDomain changed) {
        return new Component(generation, nodes, writers, view, diverged, returns, changed);
    }
}
