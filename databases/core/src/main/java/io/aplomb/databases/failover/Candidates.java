package io.aplomb.databases.failover;

import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import java.util.Optional;

/** The nodes among which an administrator chooses when an election waits. Pure. */
public sealed interface Candidates permits Election, GaleraElection {
    /**
     * Returns the candidates of an election.
     *
     * @param nowMs the time in milliseconds since the epoch
     */
    static Candidates of(ReplicaSet set, Phase.Electing phase, long nowMs) {
        return set.isGalera()
                ? new GaleraElection(set, phase, nowMs, 0)
                : new Election(set, phase, nowMs, 0);
    }

    /** Returns whether a node, or any for an empty name, has every acknowledged write. */
    boolean isSafe(String node);

    /** Returns the node whose promotion would lose the least. */
    Optional<String> mostAdvancedReplica();
}
