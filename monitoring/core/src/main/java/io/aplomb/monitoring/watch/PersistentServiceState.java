package io.aplomb.monitoring.watch;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * State of a service that survives restarts. Times are epoch milliseconds, 0 for never.
 *
 * @param failures number of consecutive failures
 * @param exit exit status of the last check
 * @param summary summary of the last check, or null if it printed nothing
 * @param output output of the last check, or null if there is none
 * @param failureOutput output of the last failed check, or empty while the service is up
 * @param acknowledged the acknowledgement comment, or empty if not acknowledged
 * @param sinceMs time of the last status change
 * @param periods alert history by period label
 */
record PersistentServiceState(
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
        Map<String, AlertHistory> periods) {

    PersistentServiceState {
        periods = Map.copyOf(periods);
    }

    /** The state of a service that has never been checked. */
    static final PersistentServiceState EMPTY =
            new PersistentServiceState(
                    Status.UNTESTED, 0, 0, 0, 0, 0, 0, 0, null, null, "", "", false, Map.of());

    /** Result of the last check, with Mon's numeric codes. */
    enum Status {
        /** The check failed. */
        FAIL(0),
        /** The check succeeded. */
        OK(1),
        /** The service has never been checked. */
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
     * Alert history of one period.
     *
     * @param lastMs time of the last alert
     * @param count number of alerts sent for the current outage
     * @param windowMs start of the current {@code alertafter} window
     * @param failures number of failures in that window
     */
    record AlertHistory(long lastMs, int count, long windowMs, int failures) {
        static final AlertHistory EMPTY = new AlertHistory(0, 0, 0, 0);
    }
}
