package io.aplomb.cluster.agent;

/**
 * The work that precedes an operation which the cluster has requested, whatever the agent is. It
 * does not precede the stops of a node that has lost its lease. Implementations are thread-safe.
 */
public interface Preparation {
    /** No work. */
    Preparation NONE = _ -> Cleanup.NONE;

    /** The end of a preparation, after its operation. */
    interface Cleanup extends AutoCloseable {
        /** No work. */
        Cleanup NONE = () -> {};

        @Override
        void close();
    }

    /** Blocks until the operation can begin. The time counts against the timeout of the call. */
    Cleanup before(AgentCall call) throws InterruptedException;
}
