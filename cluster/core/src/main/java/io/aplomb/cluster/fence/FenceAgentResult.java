package io.aplomb.cluster.fence;

/**
 * Result of one run of a fence agent.
 *
 * @param status the exit status; 0 is success
 * @param timedOut whether the agent was killed for exceeding its timeout
 * @param output the agent's output
 * @param reason the agent's human-readable error message
 */
public record FenceAgentResult(int status, boolean timedOut, String output, String reason) {

    /** Returns whether the agent exited with status 0 in time. */
    public boolean succeeded() {
        return status == 0 && !timedOut;
    }

    /** Returns a one-line description of the result. */
    public String text() {
        String what = timedOut ? "timed out" : "exit status " + status;
        return reason.isBlank() ? what : what + " (" + reason.strip() + ")";
    }
}
