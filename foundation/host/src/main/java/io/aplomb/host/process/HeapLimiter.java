package io.aplomb.host.process;

import io.aplomb.host.time.Loop;

/**
 * The task that bounds the garbage in a heap of the serial collector. In JDK 25, that collector
 * enlarges its old generation rather than collect it, until the heap has its maximum size, which is
 * a quarter of the machine's memory. This task requests a full collection whenever the heap has
 * grown by a third since the last one, and at growing intervals for as long as it is unusually
 * large. Nothing else would shrink it after a long operation. A collection pauses a daemon for
 * about 0.1 s. Not thread-safe.
 */
public final class HeapLimiter {
    private static final long INTERVAL_MS = 1_000;

    /** A heap of this size is not worth a collection. */
    private static final long MIN_LIMIT_BYTES = 32 << 20;

    /** An idle daemon of a platform stays below this size. */
    private static final long USUAL_BYTES = 48 << 20;

    /** A collection in the middle of a large request is repeated after a minute. */
    private static final int FIRST_RECHECK_ROUNDS = 60;

    /** A heap that stays large is collected this often, because its contents may become garbage. */
    private static final int MAX_RECHECK_ROUNDS = 480;

    private long limitBytes = MIN_LIMIT_BYTES;
    private int recheckRounds = FIRST_RECHECK_ROUNDS;
    private int roundsUntilRecheck;

    HeapLimiter() {}

    /** Starts the task for the life of the process. Call it once. */
    public static void start() {
        HeapLimiter limiter = new HeapLimiter();
        new Loop("heap-limiter", limiter::run, () -> INTERVAL_MS).start();
    }

    /**
     * Returns the message for a command that has run out of memory. The memory that a configuration
     * needs does not follow from its size, so no limit of the input can prevent that.
     */
    public static String describe(OutOfMemoryError exhausted) {
        return "Error: out of memory (%s); the limit of the heap is %d MB%n  for a larger configuration, add -XmxSIZE to APLOMB_JAVA_OPTS"
                .formatted(exhausted.getMessage(), Runtime.getRuntime().maxMemory() >> 20);
    }

    private void run() {
        if (isDue(Runtime.getRuntime().totalMemory())) {
            System.gc();
            collected(Runtime.getRuntime().totalMemory());
        }
    }

    /** Takes one round's size of the heap, and returns whether to collect now. */
    boolean isDue(long heapBytes) {
        return (roundsUntilRecheck > 0 && --roundsUntilRecheck == 0) || heapBytes > limitBytes;
    }

    /** Takes the size of the heap after a collection. */
    void collected(long heapBytes) {
        boolean grown = heapBytes > limitBytes;
        recheckRounds =
                grown ? FIRST_RECHECK_ROUNDS : Math.min(2 * recheckRounds, MAX_RECHECK_ROUNDS);
        roundsUntilRecheck = grown || heapBytes > USUAL_BYTES ? recheckRounds : 0;
        limitBytes = Math.max(MIN_LIMIT_BYTES, heapBytes + heapBytes / 3);
    }
}
