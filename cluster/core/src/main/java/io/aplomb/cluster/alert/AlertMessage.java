package io.aplomb.cluster.alert;

import io.aplomb.api.notify.Notification.Status;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import java.util.List;
import java.util.Optional;

/**
 * One notification to a recipient, covering one or more records. Immutable.
 *
 * @param incident the id of the incident it is about, or 0 for standalone events
 * @param records the records in chronological order; never empty
 */
public record AlertMessage(Status status, long incident, List<AlertRecord> records) {

    /** Copies the list and rejects an empty one. */
    public AlertMessage {
        records = List.copyOf(records);
        if (records.isEmpty()) {
            throw new IllegalArgumentException("a message needs at least one record");
        }
    }

    /** Creates a message for a single event. */
    public static AlertMessage of(AlertRecord records) {
        Status other = records.isRecovery() ? Status.RECOVERED : Status.NOTICE;
        return new AlertMessage(
                records.isAlarm() ? Status.ALARM : other, records.incident(), List.of(records));
    }

    /**
     * Returns a text that identifies the problem that this message begins, continues or ends. It is
     * empty if nobody needs to act.
     */
    public String problem() {
        if (incident > 0) {
            return "incident-" + incident;
        }
        for (AlertRecord each : records) {
            if (each.event() instanceof AlertEvent.ResourceNotice notice) {
                Optional<String> kind = NoticeKinds.problem(notice.kind());
                if (kind.isPresent()) {
                    return String.join(
                            "/",
                            notice.resource(),
                            NoticeKinds.isOfNode(kind.get()) ? notice.node() : "",
                            kind.get());
                }
            }
        }
        return "";
    }

    /** Returns the main record: the last incident transition, or else the first record. */
    public AlertRecord mainRecord() {
        return records.reversed().stream()
                .filter(each -> each.event() instanceof IncidentTransition)
                .findFirst()
                .orElse(records.getFirst());
    }
}
