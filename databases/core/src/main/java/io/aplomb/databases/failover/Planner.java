package io.aplomb.databases.failover;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.ReplicaSet;

/**
 * The source of the steps that bring one node's server into the state that its set calls for. Pure,
 * and not thread-safe. The caller performs one step at a time, and reports its outcome.
 */
public sealed interface Planner permits NodePlanner, GaleraPlanner {
    /** Creates the planner of a node. */
    static Planner of(Engine engine, String self) {
        return switch (engine.replication()) {
            case GROUP -> new GaleraPlanner(self);
            case SYNCHRONOUS, ASYNCHRONOUS -> new NodePlanner(self);
        };
    }

    /**
     * Returns the next step.
     *
     * @param stalled whether a write has waited for the replica timeout since the last step
     * @param nowMs a monotonic time
     */
    Step next(ReplicaSet set, Observation server, boolean stalled, long nowMs);

    /** Records that a step has succeeded. */
    void succeeded(Step step, long nowMs);

    /** Records that a step on the server has failed. */
    void failed(Step step, String reason, long nowMs);

    /**
     * Records that a {@link Step.Follow} has failed after it had begun to rewind or clone the
     * server. After two such failures with the same reason, the planner waits for an
     * administrator's request or for the next epoch.
     */
    void repairFailed(String reason, long nowMs);

    /**
     * Has a replica attached again, as after a start of the daemon, because its login has changed.
     */
    default void attachAgain() {}
}
