package io.aplomb.cluster.agent;

/**
 * Result of a command that an agent ran against the cluster.
 *
 * @param rc the exit status, a value of Pacemaker's {@code crm_exit_t}
 * @param output the lines for standard output
 * @param error the lines for standard error
 */
record ToolResult(int rc, String output, String error) {

    static final int OK = 0;

    /** CRM_EX_ERROR. */
    static final int ERROR = 1;

    /** CRM_EX_USAGE. */
    static final int USAGE = 64;

    /** CRM_EX_DISCONNECT: the cluster cannot be reached. */
    static final int DISCONNECTED = 102;

    /** CRM_EX_NOSUCH. */
    static final int NO_SUCH = 105;

    /** The request is not handled here and must be passed to the main executable. */
    static final int NOT_HANDLED = 250;

    static ToolResult success(String output) {
        return new ToolResult(OK, output, "");
    }

    static ToolResult failure(int rc, String error) {
        return new ToolResult(rc, "", error);
    }

    static ToolResult notHandled() {
        return new ToolResult(NOT_HANDLED, "", "");
    }
}
