package io.aplomb.cluster.agent;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * A resource agent that runs inside the daemon. Resources name it {@code aplomb:TYPE}.
 *
 * <p>An implementation in another module is registered as a {@link java.util.ServiceLoader
 * service}, and has its OCF metadata in the resource {@code TYPE.xml} of its package. Each node has
 * its own instance, which must be thread-safe; the actions of one resource run one at a time. It
 * must keep no state that a restarted daemon would need.
 *
 * <p>Actions block, and have the meaning of the OCF Resource Agent API 1.1, so they must be
 * idempotent. At the timeout, the thread is interrupted or the program that it waits for is
 * terminated. An {@link InvalidParameterException} counts as {@link Failure.Kind#NOT_CONFIGURED},
 * and any other {@link IOException} as {@link Failure.Kind#ERROR}.
 */
public interface ResourceAgent {
    /** Starts the resource, unpromoted, and returns when it serves. */
    ActionResult start(AgentContext context) throws IOException, InterruptedException;

    /**
     * Stops the resource, and gets the parameters with which it has started. A failure causes the
     * node to be fenced, so this must also succeed with invalid parameters, if nothing runs.
     */
    ActionResult stop(AgentContext context) throws IOException, InterruptedException;

    /** Determines the state of the resource. It is also called on nodes that never ran it. */
    MonitorResult monitor(AgentContext context) throws IOException, InterruptedException;

    /** Checks the parameters. */
    default ActionResult validate(AgentContext context) throws IOException, InterruptedException {
        return ActionResult.DONE;
    }

    /** Makes a running instance of a promotable clone the primary. */
    default ActionResult promote(AgentContext context) throws IOException, InterruptedException {
        return Failure.UNSUPPORTED;
    }

    /** Makes the primary a replica. */
    default ActionResult demote(AgentContext context) throws IOException, InterruptedException {
        return Failure.UNSUPPORTED;
    }

    /** Receives a clone notification, which the {@code CRM_meta_notify_} parameters describe. */
    default ActionResult notified(AgentContext context) throws IOException, InterruptedException {
        return Failure.UNSUPPORTED;
    }

    /**
     * Returns how the watchdog stops the resource when the node loses its lease, even if the daemon
     * is dead. It is requested before and after each start and promotion.
     *
     * @return empty only if the resource may be active on two nodes at once
     */
    Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call);

    /** Returns the processes whose exit causes a monitor to run at once. */
    default Set<Integer> mainProcesses(AgentCall call) {
        return Set.of();
    }

    /**
     * Returns whether a start may leave processes running, which the executor then searches for.
     */
    default boolean leavesProcesses() {
        return true;
    }

    /**
     * Returns the parameters that may refer to secrets. The agent passes them through {@link
     * AgentContext#reveal}, and keeps the result out of logs and process arguments. A reference in
     * any other parameter prevents the start.
     */
    default Set<String> secretParameters() {
        return Set.of();
    }

    /** Returns the name of the agent, such as {@code Filesystem}. */
    String type();
}
