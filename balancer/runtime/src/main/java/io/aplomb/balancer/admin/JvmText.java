package io.aplomb.balancer.admin;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/**
 * Output of the commands that show HAProxy's internals, with the equivalent data of this process
 * and its JVM.
 */
final class JvmText {
    /** Stack depth that is sufficient to see what a thread is waiting for. */
    private static final int FRAMES = 8;

    private JvmText() {}

    /** Returns the output of {@code show threads}. */
    static String threads() {
        StringBuilder out = new StringBuilder();
        for (ThreadInfo thread :
                ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, FRAMES)) {
            out.append(
                    "Thread %d : %s %s\n"
                            .formatted(
                                    thread.getThreadId(),
                                    thread.getThreadName(),
                                    thread.getThreadState()));
            for (StackTraceElement frame : thread.getStackTrace()) {
                out.append("    ").append(frame).append('\n');
            }
        }
        return out.toString();
    }

    /** Returns the output of {@code show activity}. */
    static String activity() {
        StringBuilder out = new StringBuilder();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (ThreadInfo thread : threads.dumpAllThreads(false, false, 0)) {
            long usedMs =
                    TimeUnit.NANOSECONDS.toMillis(threads.getThreadCpuTime(thread.getThreadId()));
            out.append("%s: cpu_ms=%d\n".formatted(thread.getThreadName(), usedMs));
        }
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            out.append(
                    "%s: collections=%d total_ms=%d\n"
                            .formatted(
                                    collector.getName(),
                                    collector.getCollectionCount(),
                                    collector.getCollectionTime()));
        }
        return out.toString();
    }
}
