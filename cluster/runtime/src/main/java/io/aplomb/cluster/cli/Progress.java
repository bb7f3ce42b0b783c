package io.aplomb.cluster.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The receiver of the progress of a long operation. */
public interface Progress {

    /** The time between two reports of a wait. */
    Duration INTERVAL = Duration.ofSeconds(2);

    /** Reports one line. */
    void progress(String line);

    /** A question about the state of an operation, which may have to ask a node. */
    interface Query<T> {
        /** Returns the answer, or fails if the operation cannot succeed any more. */
        T get() throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * The range of the pause between two tests of a condition. Within it, the pause is a tenth of
     * the time waited so far.
     */
    record Pause(long minMs, long maxMs) {}

    /**
     * Waits for a condition, and returns false if it does not hold within the limit.
     *
     * @param lines describes the work after each {@link #INTERVAL}; it is reported if it has
     *     changed
     */
    default boolean await(
            Duration limit, Pause pause, Query<Boolean> condition, Query<List<String>> lines)
            throws CommandFailure, IOException, InterruptedException {
        long startNs = System.nanoTime();
        Duration nextReport = INTERVAL;
        List<String> reported = List.of();
        while (!condition.get()) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
            if (elapsed.compareTo(limit) > 0) {
                return false;
            }
            if (elapsed.compareTo(nextReport) > 0) {
                List<String> current = lines.get();
                if (!current.equals(reported)) {
                    current.forEach(this::progress);
                }
                reported = current;
                nextReport = INTERVAL.plusNanos(System.nanoTime() - startNs);
            }
            Thread.sleep(Math.clamp(elapsed.toMillis() / 10, pause.minMs(), pause.maxMs()));
        }
        return true;
    }
}
