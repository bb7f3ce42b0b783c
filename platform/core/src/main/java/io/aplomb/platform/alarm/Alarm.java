package io.aplomb.platform.alarm;

import io.aplomb.api.platform.StatusValue;

/**
 * One period in which a condition was alerted. Times are in milliseconds since the epoch.
 * Immutable.
 *
 * @param subject the application, instance, worker, job, replica set, volume or machine, or {@code
 *     entry}
 * @param text the problem, with the command to run
 * @param endedMs 0 while the alarm is open
 */
public record Alarm(Kind kind, String subject, String text, long raisedMs, long endedMs) {
    /** The conditions, with the outages first, and causes before their consequences. */
    public enum Kind {
        ENTRY_DOWN("entry-up"),
        DATABASE_DOWN("database-up"),
        FILES_DOWN("files-up"),
        APPLICATION_DOWN("application-up"),
        ENTRY_IMPAIRED("entry-restored"),
        INSTANCE_REMOVED("instance-returned"),
        INSTANCE_UNHEALTHY("instance-healthy"),
        WORKER_DOWN("worker-up"),
        INSTANCE_FAILED("instance-stable"),
        JOB_FAILING("job-works"),
        PAGE_FAILING("page-works"),
        PAGES_SLOW("pages-prompt");

        private final String endLabel;

        Kind(String endLabel) {
            this.endLabel = endLabel;
        }

        /** Returns whether it is about one process of an application. */
        boolean isOfProcess() {
            return this == INSTANCE_REMOVED
                    || this == INSTANCE_UNHEALTHY
                    || this == WORKER_DOWN
                    || this == INSTANCE_FAILED;
        }

        /** Returns whether an outage of its application, or of what that needs, can cause it. */
        boolean followsOutages() {
            return compareTo(INSTANCE_FAILED) >= 0;
        }

        /** Returns whether clients get errors. */
        public boolean isOutage() {
            return compareTo(APPLICATION_DOWN) <= 0;
        }
    }

    /** Returns whether the alarm has not ended. */
    public boolean isOpen() {
        return endedMs == 0;
    }

    /** Returns the keyword of the alert that reports its present state. */
    public String label() {
        return isOpen() ? StatusValue.label(kind) : kind.endLabel;
    }

    Alarm endedAt(long timeMs) {
        return new Alarm(kind, subject, text, raisedMs, timeMs);
    }
}
