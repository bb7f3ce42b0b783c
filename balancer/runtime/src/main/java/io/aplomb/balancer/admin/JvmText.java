package io.aplomb.balancer.admin;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Output of the commands that show HAProxy's internals, with the equivalent data of this process
 * and its JVM.
 */
final class JvmText {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path MAPPINGS = Path.of("/proc/self/maps");

    /** Stack depth that is sufficient to see what a thread is waiting for. */
    private static final int FRAMES = 8;

    private JvmText() {}

    /** Returns the output of {@code show fd [num]}. */
    static String descriptors(List<String> arguments) {
        try (Stream<Path> all = Files.list(DESCRIPTORS)) {
            return all.map(path -> String.valueOf(path.getFileName()))
                    .filter(number -> arguments.isEmpty() || arguments.contains(number))
                    .map(JvmText::descriptor)
                    .collect(Collectors.joining());
        } catch (IOException failure) {
            return failure + "\n";
        }
    }

    private static String descriptor(String number) {
        try {
            return "%7s : %s\n"
                    .formatted(number, Files.readSymbolicLink(DESCRIPTORS.resolve(number)));
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Returns the output of {@code show libs}. */
    static String libraries() {
        try (Stream<String> lines = Files.lines(MAPPINGS, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(" r-xp ") && line.contains("/"))
                    .map(line -> line.substring(line.indexOf('/')) + "\n")
                    .distinct()
                    .collect(Collectors.joining());
        } catch (IOException failure) {
            return failure + "\n";
        }
    }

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

    /** Returns the output of {@code show pools}. */
    static String pools() {
        StringBuilder out = new StringBuilder("Dumping pools usage.\n");
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = pool.getUsage();
            out.append(
                    "  - Pool %s : %d bytes allocated, %d used\n"
                            .formatted(pool.getName(), usage.getCommitted(), usage.getUsed()));
        }
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            out.append(
                    "  - Pool %s : %d bytes allocated\n"
                            .formatted(pool.getName(), pool.getMemoryUsed()));
        }
        return out.toString();
    }
}
