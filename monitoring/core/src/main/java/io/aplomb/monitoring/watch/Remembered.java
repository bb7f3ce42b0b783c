package io.aplomb.monitoring.watch;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a service across restarts. Times are milliseconds since 1970, 0 for never.
 *
 * @param failures in a row
 * @param exit status of the last monitor
 * @param summary of the last monitor; null where it said nothing
 * @param output of the last monitor; null where there was none
 * @param failureOutput of the last one that failed; empty when it is well
 * @param acknowledged what somebody said who looks after it; empty for nobody
 * @param sinceMs since when it is as it is
 * @param periods what was told, by the labels of periods
 */
record Remembered(
        Status status,
        long sinceMs,
        long firstFailureMs,
        long lastFailureMs,
        long lastSuccessMs,
        long lastTrapMs,
        int failures,
        int exit,
        @Nullable String summary,
        @Nullable String output,
        String failureOutput,
        String acknowledged,
        boolean disabled,
        Map<String, Told> periods) {

    Remembered {
        periods = Map.copyOf(periods);
    }

    /** Nothing is known. */
    static final Remembered NOTHING =
            new Remembered(
                    Status.UNTESTED, 0, 0, 0, 0, 0, 0, 0, null, null, "", "", false, Map.of());

    /** How it was when it was asked last; the numbers are Mon's. */
    enum Status {
        /** It failed. */
        FAIL(0),
        /** All was well. */
        OK(1),
        /** It never was asked. */
        UNTESTED(7);

        private final int number;

        Status(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }

    /**
     * What was told in a period.
     *
     * @param lastMs when last
     * @param count alerts of this failure
     * @param windowMs when those failures began that are counted
     * @param failures that are counted
     */
    record Told(long lastMs, int count, long windowMs, int failures) {
        static final Told NOTHING = new Told(0, 0, 0, 0);
    }
}
