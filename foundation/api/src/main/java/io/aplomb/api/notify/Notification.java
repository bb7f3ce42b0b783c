package io.aplomb.api.notify;

import java.time.ZoneId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A message to an administrator, independent of the capability that produces it and of the
 * transport that carries it. Immutable.
 *
 * @param incident the ID of the incident it is about, or 0 for standalone events
 * @param problem the same text in all messages about one problem, from its beginning to its end;
 *     empty if the message needs nobody to act
 * @param subject a one-line summary in the recipient's language
 * @param text the full text in the recipient's language
 * @param entries the reported events in chronological order; never empty
 * @param mainEntry the event to report where there is room for only one, as in an SNMP trap
 */
public record Notification(
        Origin origin,
        Status status,
        long incident,
        String problem,
        String subject,
        String text,
        List<Entry> entries,
        Entry mainEntry) {

    /** The kind of notification. */
    public enum Status {
        /** A failure started an incident. */
        ALARM,
        /** An open incident had further consequences. */
        UPDATE,
        /** The resources of a lost node run elsewhere; the node is still away. */
        RESTORED,
        /** The incident is resolved. */
        RECOVERED,
        /** An event that is not a failure. */
        NOTICE;

        /** Returns the lower-case name passed to scripts and webhooks. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The sender of a notification.
     *
     * @param system the name of the cluster or monitored system
     * @param systemId the unique ID of that system
     * @param node the name of the sending machine
     * @param zone the time zone for times in messages
     */
    public record Origin(String system, String systemId, String node, ZoneId zone) {}

    /**
     * One reported event.
     *
     * @param number a number by which a receiver can detect duplicates
     * @param atMs the time of the event, in milliseconds since the epoch
     * @param fields Pacemaker's alert variables without their {@code CRM_alert_} prefix, in the
     *     order in which they are sent
     */
    public record Entry(long number, long atMs, Map<String, String> fields) {
        /** Copies the fields. */
        public Entry {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /** Copies the list and rejects an empty one. */
    public Notification {
        entries = List.copyOf(entries);
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("a notification needs at least one entry");
        }
    }

    /** Returns the subject, after the name of the system. */
    public String title() {
        return "[%s] %s".formatted(origin.system(), subject);
    }

    /** Returns an ID that is the same for every delivery attempt, from any node. */
    public String deliveryId() {
        return origin.systemId() + '-' + incident + '-' + entries.getLast().number();
    }
}
