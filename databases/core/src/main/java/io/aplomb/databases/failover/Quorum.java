package io.aplomb.databases.failover;

import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Voters;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The acknowledgement that a primary's commits wait for. Immutable.
 *
 * @param nodes the only replicas whose acknowledgement counts; any one of them suffices
 * @param required whether commits wait, without a time limit. With no node, they block
 */
public record Quorum(Set<String> nodes, boolean required) {
    /** Asynchronous replication. */
    public static final Quorum NONE = new Quorum(Set.of(), false);

    /** Copies the set. */
    public Quorum {
        nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
    }

    /** Returns the quorum that the committed voters of a set call for. */
    static Quorum of(ReplicaSet set) {
        Voters voters = set.voters();
        return new Quorum(voters.nodes(), voters.synchronous() || !voters.nodes().isEmpty());
    }
}
