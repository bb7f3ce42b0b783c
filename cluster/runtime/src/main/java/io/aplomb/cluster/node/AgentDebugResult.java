package io.aplomb.cluster.node;

/**
 * Immutable result of a debug run of an agent.
 *
 * @param rc the OCF exit code; 0 is success
 * @param timedOut whether the agent was terminated because of a timeout
 * @param exitReason the agent's explanation of a failure, or empty if it gave none
 * @param output its standard output
 * @param errors its standard error
 */
public record AgentDebugResult(
        int rc, boolean timedOut, String exitReason, String output, String errors) {}
