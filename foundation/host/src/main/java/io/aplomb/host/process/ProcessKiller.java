package io.aplomb.host.process;

import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Kills a set of processes that may grow meanwhile. Thread-safe. */
public final class ProcessKiller {
    private static final long POLL_MS = 2;

    /** A search for the PIDs of the running processes of the set. */
    public interface Search {
        Collection<Integer> find() throws IOException;
    }

    private ProcessKiller() {}

    /**
     * Sends SIGKILL to the processes until none is left or the limit has passed.
     *
     * @return false if a process has survived the signal for half of the limit, which means that it
     *     is blocked in the kernel. Processes that only keep appearing do not count, because the
     *     account that creates them could otherwise make the caller fail at will.
     */
    public static boolean kill(Search search, Duration limit)
            throws IOException, InterruptedException {
        Map<Integer, Long> early = new HashMap<>(); // start times by PID
        long startNs = System.nanoTime();
        long elapsedNs = 0;
        for (Collection<Integer> left = search.find(); !left.isEmpty(); left = search.find()) {
            for (int pid : left) {
                if (Processes.signal(pid, ChildProcess.SIGKILL)
                        && elapsedNs < limit.toNanos() / 2) {
                    early.put(pid, startTicks(pid));
                }
            }
            if (elapsedNs >= limit.toNanos()) {
                return left.stream()
                        .noneMatch(pid -> Long.valueOf(startTicks(pid)).equals(early.get(pid)));
            }
            Thread.sleep(POLL_MS);
            elapsedNs = System.nanoTime() - startNs;
        }
        return true;
    }

    private static long startTicks(int pid) {
        return ProcessTable.status(pid).map(ProcessStatus::startTicks).orElse(-1L);
    }
}
