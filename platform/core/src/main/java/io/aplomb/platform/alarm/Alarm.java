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
        WORKER_DOWN("worker-up");

        private final String endLabel;

        Kind(String endLabel) {
            this.endLabel = endLabel;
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
