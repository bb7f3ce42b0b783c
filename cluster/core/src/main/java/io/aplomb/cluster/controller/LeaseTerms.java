package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.model.SafetySettings;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The worst case of what a node's watchdog may currently assume. A node learns of a change later
 * than the cluster commits it, and an isolated node does not learn of it at all. The terms
 * therefore grow with every change, and shrink only when the node itself confirms that its watchdog
 * has applied it. A takeover relies on the terms, not on the current configuration. Immutable.
 *
 * @param voterSets every set of voters from which the node may accept a majority, as certificate
 *     ids
 * @param freezes whether the node may keep its resources without a lease
 * @param marginMs the longest time that it may take to stop them after its lease expires
 * @param unguarded the resources that may be active on the node but that its watchdog does not
 *     stop, so that the end of its lease proves nothing about them
 */
public record LeaseTerms(
        Set<Set<String>> voterSets, boolean freezes, int marginMs, Set<String> unguarded) {
    /** Copies the sets. */
    public LeaseTerms {
        voterSets = voterSets.stream().map(Set::copyOf).collect(Collectors.toUnmodifiableSet());
        unguarded = Collections.unmodifiableSortedSet(new TreeSet<>(unguarded));
    }

    /** Returns the terms of a node that has applied the given state. */
    static LeaseTerms current(ClusterState state, String node, Set<String> unguarded) {
        Set<String> voters =
                state.membership().members().stream()
                        .filter(Member::votes)
                        .map(Member::certificateId)
                        .collect(Collectors.toSet());
        return new LeaseTerms(
                Set.of(voters),
                QuorumPolicy.onLeaseExpiry(state, node) == LeaseExpiryPolicy.FREEZE,
                SafetySettings.of(state.cib()).settings().marginMs(),
                unguarded);
    }

    /** Returns the terms of a node that may assume either these or the others. */
    LeaseTerms union(LeaseTerms other) {
        Set<Set<String>> sets = new HashSet<>(voterSets);
        sets.addAll(other.voterSets);
        return new LeaseTerms(
                        sets,
                        freezes || other.freezes,
                        Math.max(marginMs, other.marginMs),
                        unguarded)
                .withUnguardedAdded(other.unguarded);
    }

    LeaseTerms withUnguarded(Set<String> resources) {
        return new LeaseTerms(voterSets, freezes, marginMs, resources);
    }

    LeaseTerms withUnguardedAdded(Set<String> resources) {
        Set<String> all = new HashSet<>(unguarded);
        all.addAll(resources);
        return withUnguarded(all);
    }
}
