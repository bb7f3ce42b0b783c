package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;

/**
 * Process that performs an operation, identified so that a later daemon can wait for it. Immutable.
 *
 * @param pid the process ID, which is also its process group ID
 * @param startTicks the start time, which distinguishes it from a process that reuses the PID
 * @param deadlineMs the time at which the operation times out, on the monotonic clock, which all
 *     processes of a machine share
 */
record AgentProcess(OperationRequest request, int pid, long startTicks, long deadlineMs) {

    private static final long POLL_MS = 10;

    /** Number of polls after SIGKILL. A process that lasts longer is blocked in the kernel. */
    private static final int MAX_KILL_POLLS = 200;

    boolean isRunning() {
        return ProcessTable.running(pid).filter(now -> now.startTicks() == startTicks).isPresent();
    }

    /**
     * Waits until the process exits. If the operation is aborted first, kills the process group.
     * The exit status is unknown, because the process is not a child of this one.
     */
    AgentResult await(Interruption interruption) throws InterruptedException {
        try {
            while (isRunning()) {
                Thread.sleep(POLL_MS);
            }
        } catch (InterruptedException interrupted) {
            if (interruption.isAbortRequested()) {
                kill();
            }
            throw interrupted;
        }
        return AgentResult.failed("an earlier daemon started the operation");
    }

    private void kill() throws InterruptedException {
        try {
            for (int poll = 0; poll < MAX_KILL_POLLS && isRunning(); poll++) {
                Processes.signal(-pid, ChildProcess.SIGKILL);
                Thread.sleep(POLL_MS);
            }
        } catch (SystemCallException refused) {
            throw new IllegalStateException("cannot kill process " + pid, refused);
        }
    }
}
