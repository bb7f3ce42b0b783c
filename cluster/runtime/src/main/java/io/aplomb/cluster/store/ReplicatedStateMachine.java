package io.aplomb.cluster.store;

/**
 * Deterministic state machine of which every node has a replica.
 *
 * <p>The store never calls these methods concurrently, so an implementation needs no locking of its
 * own. They must not call back into the store and wait for it.
 */
public interface ReplicatedStateMachine {
    /**
     * Applies a committed command. Every node calls this once per command in index order, and again
     * after a restart for the commands that the last snapshot does not cover.
     *
     * <p>The method must be deterministic: it must not use clocks, randomness or local state, so
     * that the same state and command give the same result everywhere. An invalid command must
     * produce a reply, not an exception. An exception stops the store ({@link
     * StoreListener#failed}) on this and every other node.
     *
     * @param term the term of the leader that accepted the command; never decreases
     * @param index the command's log index; increases, possibly with gaps
     */
    Applied apply(long term, long index, byte[] command);

    /**
     * Returns the complete state. Passing it to {@link #restore} on any node must produce an equal
     * state machine.
     */
    byte[] snapshot();

    /** Replaces the state with the result of an earlier {@link #snapshot}. */
    void restore(byte[] snapshot);

    /**
     * Thrown by {@link #apply} and {@link #restore} if this build cannot interpret data that other
     * builds can. It stops the store on this node only. The message is meant for the operator.
     */
    final class IncompatibleDataException extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Creates an exception with the message of its cause. */
        public IncompatibleDataException(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /**
     * Result of a command.
     *
     * @param reply the reply for the submitter
     */
    record Applied(byte[] reply) {}
}
