package io.aplomb.cluster.store;

import java.util.Optional;

/**
 * Listener for store events.
 *
 * <p>One store thread makes all calls, in event order. A call may take a while: up to {@value
 * StoreEventDispatcher#MAX_QUEUED} commands are queued before applying blocks. It must not wait for
 * a future of the same store. Exceptions are logged and otherwise ignored.
 */
public interface StoreListener {
    /**
     * Called after the local state machine has applied a command. After a restart, commands that
     * the last snapshot does not cover are delivered again, and can be recognized by their index.
     */
    void applied(long term, long index, byte[] command, byte[] reply);

    /**
     * Called after the local state machine was replaced with another node's snapshot, which covers
     * all entries up to the index.
     */
    default void restored(long term, long index) {}

    /**
     * Called when this node is the leader, accepts commands and has applied everything committed in
     * earlier terms. It may already have lost the leadership, so every action as leader must carry
     * the term, and receivers that have seen a higher term must reject it.
     */
    void becameLeader(long term);

    /**
     * Called when this node is not the leader.
     *
     * @param leader the leader, or empty if this node has stepped down and does not know its
     *     successor
     */
    void becameFollower(Optional<MemberId> leader, long term);

    /** Called on every node when it learns of a membership change, and at startup. */
    default void membersChanged(Members members) {}

    /**
     * Called when the other nodes have removed this one. It no longer participates, and the store
     * should be closed.
     */
    default void removed() {}

    /**
     * Called when a newer generation of this cluster exists (see {@link Store#rebuild}). This
     * node's data is obsolete, and the node must be wiped and added again.
     */
    default void superseded(long generation) {}

    /**
     * Called when this node's store has stopped because of a full or failed disk, or a bug. No
     * acknowledged data is lost, but the node does not participate until the store is reopened.
     *
     * @param reason a message for the operator, including the remedy
     */
    void failed(String reason);
}
