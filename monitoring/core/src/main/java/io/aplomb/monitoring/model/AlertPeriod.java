package io.aplomb.monitoring.model;

import io.aplomb.monitoring.model.Service.Invocation;
import java.util.List;
import java.util.Optional;

/**
 * Who is told at a time, and when that is too much.
 *
 * @param label by which it is known; unique within the service
 * @param when it holds
 * @param alerts all of them, in the order of the file
 * @param every how soon the same may be told again
 * @param after how much must fail before anybody is told
 * @param upAfterMs shorter failures have no upalert
 * @param limit most alerts of one failure; 0 for any number
 * @param uncoupled {@code no_comp_alerts}: an upalert needs no alert before it
 * @param uncounted {@code alerts_dont_count}: its alerts are not in the count that people are shown
 * @param exits exit statuses that it is about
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
        boolean uncounted,
        Optional<ExitRange> exits) {

    /** Keeps a copy. */
    public AlertPeriod {
        alerts = List.copyOf(alerts);
    }

    /** On what occasion a program is called. */
    public enum Occasion {
        /** The service fails. */
        FAILURE("alert"),
        /** It is well again. */
        UP("upalert"),
        /** The monitoring begins. */
        STARTUP("startupalert"),
        /** Somebody says that he looks after it. */
        ACKNOWLEDGED("ackalert"),
        /** Somebody wants to hear no more of it. */
        DISABLED("disablealert");

        private final String keyword;

        Occasion(String keyword) {
            this.keyword = keyword;
        }

        /** As a mon.cf has it. */
        public String keyword() {
            return keyword;
        }
    }

    /**
     * A program that tells somebody.
     *
     * @param exits exit statuses of the monitor for which it is called; empty for all
     */
    public record Alert(Occasion occasion, Optional<ExitRange> exits, Invocation invocation) {}

    /** Exit statuses of a monitor, both ends included. */
    public record ExitRange(int first, int last) {
        /** Whether one is among them. */
        public boolean includes(int status) {
            return status >= first && status <= last;
        }
    }

    /** What makes a repeated failure news again before its time. */
    public enum News {
        /** Another summary. */
        SUMMARY,
        /** Another output. */
        DETAIL,
        /** Nothing, but that it was well meanwhile. */
        RECOVERY,
        /** Nothing at all. */
        NOTHING
    }

    /**
     * {@code alertevery}.
     *
     * @param ms 0 for each failure
     */
    public record Every(long ms, News unless) {}

    /**
     * {@code alertafter}: so many failures, or failures for so long, or so many within that time.
     *
     * @param failures 0 for any number
     * @param ms 0 for any time
     */
    public record After(int failures, long ms) {}
}
