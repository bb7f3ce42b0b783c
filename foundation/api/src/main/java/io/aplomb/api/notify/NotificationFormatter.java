package io.aplomb.api.notify;

import io.aplomb.base.text.Messages;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats, in English or French, the parts of a notification that are the same for cluster
 * resources and monitored services. Immutable.
 */
public final class NotificationFormatter {
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);
    private static final long SECOND_MS = 1000;
    private static final long MINUTE_MS = 60 * SECOND_MS;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private final Messages messages;
    private final ZoneId zone;

    /**
     * Creates a formatter.
     *
     * @param french whether to use French instead of English
     * @param zone the time zone for timestamps
     */
    public NotificationFormatter(boolean french, ZoneId zone) {
        this.messages = Messages.of(NotificationFormatter.class, french);
        this.zone = zone;
    }

    /** Returns whether an alert's {@code lang} option selects French. */
    public static boolean isFrench(String option) {
        return option.toLowerCase(Locale.ROOT).startsWith("fr");
    }

    /** Returns a subject line: the status and the description of the main event. */
    public String subject(Notification.Status status, String description) {
        return messages.format("subject." + status.label(), description);
    }

    /** Returns the LF-terminated first line of a text, for milliseconds since the epoch. */
    public String dateLine(long atMs) {
        return DAY.format(Instant.ofEpochMilli(atMs).atZone(zone)) + '\n';
    }

    /** Returns the LF-terminated line for an event, at milliseconds since the epoch. */
    public String eventLine(long atMs, String description) {
        return TIME.format(Instant.ofEpochMilli(atMs).atZone(zone)) + "  " + description + '\n';
    }

    /**
     * Returns the end of a text: an empty line and an LF-terminated line that names the sender.
     *
     * @param incident the incident ID, or 0 for none
     */
    public String footer(long incident, String system, String node) {
        String prefix = incident > 0 ? messages.format("footer.incident", incident) + ' ' : "";
        return '\n' + prefix + messages.format("footer.sender", system, node) + '\n';
    }

    /** Describes a successful operation. */
    public String succeeded(String resource, String operation, String node, long executedMs) {
        return messages.format("operation.succeeded", resource, operation, node, executedMs);
    }

    /**
     * Describes a failed operation. The outcome and the reason are not translated.
     *
     * @param reason the explanation that the agent or monitor gave; may be empty
     */
    public String failed(
            String resource, String operation, String node, String outcome, String reason) {
        return messages.format("operation.failed", resource, operation, node, outcome)
                + (reason.isEmpty() ? "" : " (" + reason + ')');
    }

    /** Describes the recovery of a resource. */
    public String recovered(String resource, long afterMs) {
        return messages.format("recovered", resource, duration(afterMs));
    }

    /** Formats a duration; a negative one counts as zero. */
    public String duration(long durationMs) {
        long ms = Math.max(0, durationMs);
        if (ms < MINUTE_MS) {
            return messages.format("seconds", ms / SECOND_MS, ms % SECOND_MS);
        }
        return ms < HOUR_MS
                ? "%d min %d s".formatted(ms / MINUTE_MS, ms % MINUTE_MS / SECOND_MS)
                : "%d h %d min".formatted(ms / HOUR_MS, ms % HOUR_MS / MINUTE_MS);
    }
}
