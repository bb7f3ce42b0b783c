package io.aplomb.monitoring.model;

import io.aplomb.monitoring.model.Service.Invocation;
import java.util.List;
import java.util.Optional;

/**
 * A {@code period} block of mon.cf: the alerts to send during a time period, and their rate limits.
 *
 * @param label unique name within the service
 * @param when the times at which the period applies
 * @param alerts all alerts, in file order
 * @param every minimum interval before an alert is repeated
 * @param after failure threshold for the first alert
 * @param upAfterMs minimum outage duration for an upalert
 * @param limit maximum alerts per outage, or 0 for no limit
 * @param uncoupled {@code no_comp_alerts}: send an upalert even if no alert preceded it
 * @param exits the exit statuses to which the period applies
 */
public record AlertPeriod(
        String label,
        TimePeriod when,
        List<Alert> alerts,
        Every every,
        After after,
        long upAfterMs,
        int limit,
        boolean uncoupled,
        Optional<ExitRange> exits) {

    public AlertPeriod {
        alerts = List.copyOf(alerts);
    }

    /** Event that triggers an alert program. */
    public enum Trigger {
        /** The service fails. */
        FAILURE("alert"),
        /** The service recovers. */
        UP("upalert"),
        /** Monitoring starts. */
        STARTUP("startupalert"),
        /** An operator acknowledges the failure. */
        ACKNOWLEDGED("ackalert"),
        /** An operator disables the service. */
        DISABLED("disablealert");

        private final String keyword;

        Trigger(String keyword) {
            this.keyword = keyword;
        }

        /** Returns the mon.cf keyword. */
        public String keyword() {
            return keyword;
        }
    }

    /**
     * Alert program with its trigger.
     *
     * @param exits the monitor exit statuses for which it runs, or empty for all
     */
    public record Alert(Trigger trigger, Optional<ExitRange> exits, Invocation invocation) {}

    /** Inclusive range of monitor exit statuses. */
    public record ExitRange(int first, int last) {
        /** Returns whether the range contains the status. */
        public boolean includes(int status) {
            return status >= first && status <= last;
        }
    }

    /**
     * Change that causes an alert to be repeated before the {@code alertevery} interval has
     * elapsed.
     */
    public enum RepeatCondition {
        /** The summary changed. */
        SUMMARY,
        /** The output changed. */
        DETAIL,
        /** The service recovered and failed again. */
        RECOVERY,
        /** No change overrides the interval. */
        NOTHING
    }

    /**
     * The {@code alertevery} setting.
     *
     * @param ms minimum interval between alerts, or 0 to alert on every failure
     */
    public record Every(long ms, RepeatCondition unless) {}

    /**
     * The {@code alertafter} setting: a number of failures, a failure duration, or a number of
     * failures within a time window.
     *
     * @param failures 0 for any number
     * @param ms 0 for any duration
     */
    public record After(int failures, long ms) {}
}
