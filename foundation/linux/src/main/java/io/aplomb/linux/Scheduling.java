package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Real-time scheduling for the threads of this process. */
public final class Scheduling {

    private static final int SCHED_RR = 2;

    /** Resets child processes and new threads to the normal policy (sched(7)). */
    private static final int SCHED_RESET_ON_FORK = 0x4000_0000;

    private static final int CALLING_THREAD = 0;
    private static final Path THREADS = Path.of("/proc/self/task");

    private static final MethodHandle SET_SCHEDULER =
            Libc.intFunction("sched_setscheduler", JAVA_INT, JAVA_INT, ADDRESS);

    private Scheduling() {}

    /**
     * Gives the calling platform thread real-time round-robin priority.
     *
     * @param priority 1 to 99
     * @throws SystemCallException with EPERM if neither CAP_SYS_NICE nor RLIMIT_RTPRIO permits it
     */
    public static void realTime(int priority) throws SystemCallException {
        setPolicy(CALLING_THREAD, SCHED_RR | SCHED_RESET_ON_FORK, priority);
    }

    /**
     * Gives real-time priority to all existing threads of this process, including the JVM's own.
     *
     * @param priority 1 to 99
     * @throws IOException if /proc cannot be read, or a {@link SystemCallException} with EPERM if
     *     not permitted
     */
    public static void allRealTime(int priority) throws IOException {
        setPolicy(THREADS, SCHED_RR | SCHED_RESET_ON_FORK, priority);
    }

    /**
     * Gives real-time priority to all threads of another process. Its future threads and child
     * processes inherit it.
     *
     * @param priority 1 to 99
     * @throws IOException if the process does not exist, or a {@link SystemCallException} with
     *     EPERM if not permitted
     */
    public static void inheritedRealTime(int pid, int priority) throws IOException {
        setPolicy(Path.of("/proc/" + pid + "/task"), SCHED_RR, priority);
    }

    private static void setPolicy(Path tasks, int policy, int priority) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
            for (Path thread : threads) {
                try {
                    setPolicy(Integer.parseInt(thread.getFileName().toString()), policy, priority);
                } catch (SystemCallException e) {
                    if (e.errno() != SystemCallException.ESRCH) {
                        throw e;
                    }
                }
            }
        }
    }

    private static void setPolicy(int thread, int policy, int priority) throws SystemCallException {
        Libc.call(
                "sched_setscheduler",
                (arena, state) ->
                        (int)
                                SET_SCHEDULER.invokeExact(
                                        state,
                                        thread,
                                        policy,
                                        arena.allocateFrom(JAVA_INT, priority)));
    }
}
