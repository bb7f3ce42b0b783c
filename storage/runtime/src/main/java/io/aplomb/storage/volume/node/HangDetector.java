package io.aplomb.storage.volume.node;

import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;

/**
 * The test for a Gluster process that hangs: it leaves a request unanswered although none of its
 * threads runs, or waits for a processor or a disk. An overloaded process always has such a thread.
 * Not thread-safe.
 */
final class HangDetector {
    /** With one check per second, this is over twice the pause that the cluster tolerates. */
    static final int SILENT_CHECKS = 5;

    /** A request that a process answers without the help of a disk or another machine. */
    interface Ping {
        void send(RunningProcess process) throws IOException;
    }

    private final Ping ping;
    private BlockingProbe probe = new BlockingProbe();
    private int pid;
    private int silentChecks;

    HangDetector(Ping ping) {
        this.ping = ping;
    }

    /** Checks a process once more, and returns whether it hangs. It does not block. */
    boolean hangs(RunningProcess process) {
        boolean replaced = process.pid() != pid;
        if (replaced) {
            pid = process.pid();
            probe = new BlockingProbe();
        }
        boolean answered =
                probe.poll(
                                () -> {
                                    ping.send(process);
                                    return true;
                                })
                        .isPresent();
        silentChecks = replaced || answered || ProcessTable.isBusy(pid) ? 0 : silentChecks + 1;
        return silentChecks >= SILENT_CHECKS;
    }
}
