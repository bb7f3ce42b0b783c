package io.aplomb.balancer.service;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The task that returns heap memory to the system after a peak of traffic. G1 grows the heap under
 * load, but shrinks it only in a concurrent cycle, which an idle process never starts. G1's own
 * periodic collection (JEP 346) would mark a large cache again and again; this task starts one
 * cycle after each growth. Not thread-safe.
 */
final class IdleHeapTrimmer {

    /** The JVM option that makes {@link System#gc} concurrent, without which this does nothing. */
    static final String OPTION = "-XX:+ExplicitGCInvokesConcurrent";

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** A process that needs no collection in this many periods has little traffic. */
    private static final int IDLE_PERIODS = 10;

    private long lastUsedBytes;
    private long lastHeapBytes;
    private boolean grown;
    private int idlePeriods;

    static void start() {
        IdleHeapTrimmer trimmer = new IdleHeapTrimmer();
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

    /** Takes one period's sample, and returns whether to collect now. */
    boolean isDue(long heapBytes, long usedBytes) {
        grown |= heapBytes > lastHeapBytes;
        boolean collected = usedBytes < lastUsedBytes || heapBytes != lastHeapBytes;
        idlePeriods = collected ? 0 : Math.min(idlePeriods + 1, IDLE_PERIODS);
        lastHeapBytes = heapBytes;
        lastUsedBytes = usedBytes;
        boolean due = grown && idlePeriods == IDLE_PERIODS;
        grown &= !due;
        return due;
    }
}
