package io.aplomb.databases.failover;

import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;

/** The next action of a node. Immutable. */
public sealed interface Step {
    /** Does nothing until the set or the server changes, or for a short time. */
    record Wait() implements Step {}

    /** Commits a change. */
    record Commit(Change change) implements Step {}

    /** Commits a change if a voter acknowledges, in time, everything that was written before. */
    record CommitWhenReplicated(Change change) implements Step {}

    /** Prepares the first primary, and commits {@link Change.Initialized}. */
    record Initialize() implements Step {}

    /** Detaches the replica, and commits {@link Change.Frozen}. */
    record Freeze(long epoch) implements Step {}

    /** Makes the server the primary. */
    record Promote(long epoch, Quorum quorum) implements Step {}

    /** Changes the replicas that the primary waits for. */
    record SetQuorum(Quorum quorum) implements Step {}

    /** Ends the primary's writes, and commits {@link Change.HandedOver}. */
    record HandOver(long epoch, Phase.SwitchingOver switchover) implements Step {}

    /**
     * Makes the server a replica.
     *
     * @param voter whether it acknowledges writes
     */
    record Follow(String primary, long epoch, boolean voter, Member.Request request)
            implements Step {}

    /** Shuts the server down in order. */
    record Stop() implements Step {}

    /** Sends SIGKILL to all processes of the server, so that no waiting commit is answered. */
    record Kill() implements Step {}
}
