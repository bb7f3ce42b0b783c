package io.aplomb.cluster.watchdog;

import io.aplomb.linux.MemoryLock;
import io.aplomb.linux.Scheduling;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.StringJoiner;
import java.util.concurrent.ThreadFactory;

/** The protections that keep the watchdog process responsive when the system is overloaded. */
final class ProcessHardening {

    /** Higher than ordinary user processes, lower than the kernel's own threads. */
    private static final int REAL_TIME_PRIORITY = 60;

    private ProcessHardening() {}

    private interface Attempt {
        void run() throws IOException;
    }

    /**
     * Requests the protections, and returns a description of those that were denied. Call this
     * after the warm-up, which must not take processors from other programs when a node starts.
     */
    static String apply() {
        StringJoiner notes = new StringJoiner("; ");
        attempt(notes, "real-time priority", () -> Scheduling.allRealTime(REAL_TIME_PRIORITY));
        attempt(notes, "name", () -> write("/proc/self/comm", "aplomb-guard"));
        attempt(
                notes,
                "exempt from the OOM killer",
                () -> write("/proc/self/oom_score_adj", "-1000"));
        attempt(notes, "locked in memory", MemoryLock::onFault);
        return notes.toString();
    }

    /**
     * Lets a watchdog process that was just started run with real-time priority before it can
     * request that itself. The priority is below that of a working watchdog.
     */
    static void expedite(int pid) {
        try {
            Scheduling.inheritedRealTime(pid, REAL_TIME_PRIORITY - 1);
        } catch (IOException denied) {
            // The process reports this once it is running.
        }
    }

    /** Returns a factory of daemon threads with real-time priority, which is not inherited. */
    static ThreadFactory realTimeThreads(String name) {
        return task -> Thread.ofPlatform().daemon().name(name).unstarted(() -> runRealTime(task));
    }

    private static void runRealTime(Runnable task) {
        try {
            Scheduling.realTime(REAL_TIME_PRIORITY);
        } catch (SystemCallException denied) {
            // The notes of apply() report this.
        }
        task.run();
    }

    private static void write(String file, String text) throws IOException {
        Files.writeString(Path.of(file), text, StandardOpenOption.WRITE);
    }

    private static void attempt(StringJoiner notes, String what, Attempt attempt) {
        try {
            attempt.run();
        } catch (IOException refused) {
            notes.add("not " + what + ": " + refused.getMessage());
        }
    }
}
