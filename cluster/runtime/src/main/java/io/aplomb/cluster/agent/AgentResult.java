package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationResult.Status;
import java.util.function.UnaryOperator;

/**
 * Immutable result of an agent operation.
 *
 * @param rc the exit code, as defined by {@link Ocf}
 * @param status whether the operation ran to completion
 * @param exitReason a human-readable reason, or empty if the agent gave none
 * @param output the agent's output
 */
public record AgentResult(int rc, Status status, String exitReason, Output output) {

    /**
     * Captured output of an agent run, possibly truncated.
     *
     * @param text standard output
     * @param error standard error
     */
    public record Output(String text, String error) {

        /** Empty output. */
        public static final Output NONE = new Output("", "");
    }

    /** Returns the result of a completed operation. */
    public static AgentResult of(int rc) {
        return new AgentResult(rc, Status.DONE, "", Output.NONE);
    }

    /** Returns the result of a completed operation, with an exit reason. */
    public static AgentResult of(int rc, String exitReason) {
        return new AgentResult(rc, Status.DONE, exitReason, Output.NONE);
    }

    /** Returns the result for an agent that is not installed on this node. */
    public static AgentResult notInstalled(String reason) {
        return new AgentResult(Ocf.NOT_INSTALLED, Status.NOT_INSTALLED, reason, Output.NONE);
    }

    /** Returns the result for an agent that could not be run or was killed. */
    public static AgentResult failed(String reason) {
        return new AgentResult(Ocf.GENERIC_ERROR, Status.ERROR, reason, Output.NONE);
    }

    /** Returns a copy with the reason and the output changed. */
    AgentResult withTexts(UnaryOperator<String> change) {
        return new AgentResult(
                rc,
                status,
                change.apply(exitReason),
                new Output(change.apply(output.text()), change.apply(output.error())));
    }
}
