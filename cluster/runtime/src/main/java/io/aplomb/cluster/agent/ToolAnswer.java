package io.aplomb.cluster.agent;

/** Result of a command that an agent ran against the cluster. @param rc the exit status, a value of Pacemaker's {@code crm_exit_t} @param output the lines for standard output @param error the lines for standard error */
record ToolAnswer(int rc, String output, String error) {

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
    static final int ELSEWHERE = 250;

    static ToolAnswer said(String output) {
        return new ToolAnswer(OK, output, "");
    }

    static ToolAnswer refused(int rc, String error) {
        return new ToolAnswer(rc, "", error);
    }

    static ToolAnswer elsewhere() {
        return new ToolAnswer(ELSEWHERE, "", "");
    }
}
