package io.aplomb.cluster.path;

import java.util.Set;
import java.util.function.Predicate;

/**
 * The members of a cluster, by name, as the replicated state describes them. Immutable.
 *
 * @param witnesses the voters that run no resources, and do not stay the leader
 * @param online the members that have a session
 */
public record Nodes(
        Set<String> all, Set<String> voters, Set<String> witnesses, Set<String> online) {
    /** Copies the sets. */
    public Nodes {
        all = Set.copyOf(all);
        voters = Set.copyOf(voters);
        witnesses = Set.copyOf(witnesses);
        online = Set.copyOf(online);
    }

    boolean isMajority(Predicate<String> selected) {
        return voters.stream().filter(selected).count() > voters.size() / 2;
    }

    boolean canLead(String node) {
        return voters.contains(node) && !witnesses.contains(node);
    }
}
