package io.aplomb.balancer.engine;

import io.aplomb.linux.ProcessTable;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The task that keeps the heap in proportion to its contents. G1 grows the heap for as long as its
 * pauses take more than about 1 % of the time, which they do while a cache stores objects. It
 * shrinks the heap only in a concurrent cycle, and starts those only when the heap is fairly full.
 * This task starts one when the heap is mostly empty, and when a peak of traffic is over. G1's own
 * periodic collection (JEP 346) runs only in an idle process, and would mark a large cache again
 * and again. Not thread-safe.
 */
public final class HeapTrimmer {

    /** The JVM option that makes {@link System#gc} concurrent, without which this does nothing. */
    public static final String OPTION = "-XX:+ExplicitGCInvokesConcurrent";

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** A process that needs no collection in this many periods has little traffic. */
    private static final int IDLE_PERIODS = 10;

    /** The size up to which a busy heap is left alone, so that young collections stay rare. */
    private static final long SMALL_HEAP_BYTES = 96 << 20;

    /**
     * A cycle leaves at most twice the used size ({@code MaxHeapFreeRatio}); this is a bit more.
     */
    private static final double MAX_HEAP_PER_USED = 2.5;

    /** Limits the cost of the cycles in a busy process. */
    private static final int PERIODS_BETWEEN_CYCLES = 10;

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private int periodsSinceCycle = PERIODS_BETWEEN_CYCLES;
    private long lastUsedBytes;
    private long lastHeapBytes;
    private boolean grown;
    private int idlePeriods;

    HeapTrimmer() {}

    /** Starts the task, unless it is running or the JVM lacks {@link #OPTION}. Thread-safe. */
    static void start() {
        if (STARTED.getAndSet(true) || !hasOption()) {
            return;
        }
        HeapTrimmer trimmer = new HeapTrimmer();
        Runtime runtime = Runtime.getRuntime();
        var _ =
                Executors.newSingleThreadScheduledExecutor(
                                Thread.ofPlatform().daemon().name("heap-trimmer").factory())
                        .scheduleWithFixedDelay(
                                () -> {
                                    long heapBytes = runtime.totalMemory();
                                    if (trimmer.isDue(
                                            heapBytes, heapBytes - runtime.freeMemory())) {
                                        System.gc();
                                    }
                                },
                                0,
                                PERIOD.toMillis(),
                                TimeUnit.MILLISECONDS);
    }

    private static boolean hasOption() {
        return ProcessTable.find(Math.toIntExact(ProcessHandle.current().pid())).stream()
                .anyMatch(self -> self.commandLine().contains(OPTION));
    }

    /** Takes one period's sample, and returns whether to collect now. */
    boolean isDue(long heapBytes, long usedBytes) {
        grown |= heapBytes > lastHeapBytes;
        boolean collected = usedBytes < lastUsedBytes || heapBytes != lastHeapBytes;
        idlePeriods = collected ? 0 : Math.min(idlePeriods + 1, IDLE_PERIODS);
        lastHeapBytes = heapBytes;
        lastUsedBytes = usedBytes;
        boolean idle = grown && idlePeriods == IDLE_PERIODS;
        boolean oversized = heapBytes > Math.max(SMALL_HEAP_BYTES, usedBytes * MAX_HEAP_PER_USED);
        boolean due =
                idle || (oversized && collected && periodsSinceCycle == PERIODS_BETWEEN_CYCLES);
        grown &= !idle;
        periodsSinceCycle = due ? 0 : Math.min(periodsSinceCycle + 1, PERIODS_BETWEEN_CYCLES);
        return due;
    }
}
