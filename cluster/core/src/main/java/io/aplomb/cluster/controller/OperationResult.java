package io.aplomb.cluster.controller;

/**
 * The result of an operation request.
 *
 * @param callId counts the node's operations since it started, from 1
 * @param rc the OCF exit code; 0 is success
 * @param exitReason the agent's exit reason; may be empty
 * @param queuedMs how long it waited for other operations of its resource
 * @param executedMs the execution time
 * @param ranAtS when it ran, in seconds since the epoch
 * @param changedAtS when the result last changed, in seconds since the epoch
 */
public record OperationResult(
        OperationRequest request,
        long callId,
        int rc,
        Status status,
        String exitReason,
        long queuedMs,
        long executedMs,
        long ranAtS,
        long changedAtS) {

    /** The execution status, with Pacemaker's {@code op-status} codes. */
    public enum Status {
        DONE(0),
        CANCELLED(1),
        TIMEOUT(2),
        NOT_SUPPORTED(3),
        ERROR(4),
        ERROR_HARD(5),
        ERROR_FATAL(6),
        NOT_INSTALLED(7),
        NOT_CONNECTED(8),
        INVALID(9);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        /** Returns the code stored in the history. */
        public int code() {
            return code;
        }

        /** Returns the status for a code, or {@link #ERROR} if the code is unknown. */
        public static Status of(int code) {
            for (Status status : values()) {
                if (status.code == code) {
                    return status;
                }
            }
            return ERROR;
        }
    }

    /** Returns whether the operation had the expected result. */
    public boolean succeeded() {
        return status == Status.DONE && rc == request.expectedRc();
    }
}
