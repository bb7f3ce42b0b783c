package io.aplomb.cluster.alert;

import io.aplomb.api.notify.Notification.Status;
import io.aplomb.base.text.Messages;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.alert.AlertEvent.NodeChanged;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import io.aplomb.cluster.explain.Language;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Formats alert messages in English or French. External text, such as an agent's exit reason, is
 * not translated. Immutable.
 */
public final class AlertFormatter {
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
     * @param zone the time zone for timestamps
     */
    public AlertFormatter(Language language, ZoneId zone) {
        this.messages = Messages.of(AlertFormatter.class, language == Language.FRENCH);
        this.zone = zone;
    }

    /**
     * Returns the language selected by an alert's option: French if it starts with {@code fr},
     * otherwise English.
     */
    public static Language language(String option) {
        return option.toLowerCase(Locale.ROOT).startsWith("fr")
                ? Language.FRENCH
                : Language.ENGLISH;
    }

    /** Returns the one-line summary of a message. */
    public String subject(AlertMessage message) {
        String line = line(message.mainRecord());
        long more = message.records().size() - 1L;
        boolean several = message.status() == Status.NOTICE && more > 0;
        return labelled(
                status(message.status()),
                several ? messages.format("subject.more", line, more) : line);
    }

    /** Returns the localized label of a status. */
    String status(Status status) {
        return messages.get("status." + status);
    }

    /**
     * Returns the body of a message, with one LF-terminated line per event.
     *
     * @param cluster the cluster name
     * @param by the sending node
     */
    public String text(AlertMessage message, String cluster, String by) {
        StringBuilder text = new StringBuilder();
        Instant first = Instant.ofEpochMilli(message.records().getFirst().atMs());
        text.append(DAY.format(first.atZone(zone))).append('\n');
        for (AlertRecord alert : message.records()) {
            if (isCoveredByMainRecord(alert, message.mainRecord())) {
                continue;
            }
            Instant at = Instant.ofEpochMilli(alert.atMs());
            text.append(TIME.format(at.atZone(zone))).append("  ").append(line(alert)).append('\n');
        }
        Set<ActiveResource> exclusiveResources =
                exclusiveResources(message.records().getFirst().event());
        if (message.status() == Status.ALARM && !exclusiveResources.isEmpty()) {
            text.append('\n')
                    .append(messages.format("exclusiveResources", names(exclusiveResources)))
                    .append('\n');
        }
        text.append('\n');
        if (message.incident() > 0) {
            text.append(messages.format("incident", message.incident())).append(' ');
        }
        text.append(messages.format("footer", cluster, by)).append('\n');
        return text.toString();
    }

    /**
     * Returns whether the record is a node join that the main record already reports as a recovery.
     */
    private static boolean isCoveredByMainRecord(AlertRecord alert, AlertRecord main) {
        return alert.event() instanceof NodeChanged node
                && node.online()
                && main.event() instanceof IncidentTransition transition
                && transition.outcome() == AlertEvent.IncidentOutcome.RECOVERED
                && transition.kind() == Incident.Kind.NODE
                && transition.subject().equals(node.node());
    }

    private static Set<ActiveResource> exclusiveResources(AlertEvent event) {
        return switch (event) {
            case NodeChanged node -> node.exclusiveResources();
            case Fenced fenced -> fenced.exclusiveResources();
            default -> Set.of();
        };
    }

    private String names(Set<ActiveResource> all) {
        TreeSet<String> names = new TreeSet<>();
        for (ActiveResource active : all) {
            names.add(
                    active.promoted()
                            ? messages.format("promoted", active.resource())
                            : active.resource());
        }
        return String.join(", ", names);
    }

    /** Returns the description of one event. */
    public String line(AlertRecord alert) {
        return switch (alert.event()) {
            case NodeChanged node -> node(node);
            case Fenced fenced -> fencing(fenced);
            case OperationFinished operated -> operation(operated);
            case AttributeChanged attribute ->
                    attribute.value().isEmpty()
                            ? messages.format(
                                    "attribute.deleted", attribute.name(), attribute.node())
                            : messages.format(
                                    "attribute.changed",
                                    attribute.name(),
                                    attribute.node(),
                                    attribute.value());
            case IncidentTransition transition -> transition(transition, alert.atMs());
        };
    }

    private String node(NodeChanged node) {
        if (node.online()) {
            return messages.format("node.online", node.node());
        }
        String why = messages.find("cause." + node.cause().replace(' ', '-')).orElse(node.cause());
        String cause = why.isEmpty() ? "" : " (" + why + ')';
        return messages.format(node.cleanShutdown() ? "node.left" : "node.lost", node.node())
                + cause;
    }

    private String fencing(Fenced fenced) {
        if (!fenced.succeeded()) {
            String failure = messages.format("fencing.failed", fenced.target(), fenced.action());
            return fenced.detail().isEmpty() ? failure : labelled(failure, fenced.detail());
        }
        return fenced.device().equals(Fenced.HUMAN)
                ? messages.format("fencing.confirmed", fenced.target())
                : messages.format(
                        "fencing.done",
                        fenced.target(),
                        fenced.action(),
                        fenced.device(),
                        fenced.by());
    }

    private String operation(OperationFinished operated) {
        String where = labelled(operated.resource(), operated.operation());
        if (operated.succeeded()) {
            return messages.format("operation.done", where, operated.node(), operated.executedMs());
        }
        return messages.format(
                        "operation.failed", where, operated.node(), EventFields.outcome(operated))
                + (operated.reason().isEmpty() ? "" : " (" + operated.reason() + ')');
    }

    private String transition(IncidentTransition transition, long atMs) {
        String after = duration(atMs - transition.sinceMs());
        String subject = transition.subject();
        return switch (transition.outcome()) {
            case RESTORED -> messages.format("restored", subject, after);
            case RECOVERED -> messages.format("recovered." + transition.kind(), subject, after);
            case DROPPED -> messages.format("dropped", subject, after);
        };
    }

    private String labelled(String label, String text) {
        return messages.format("labelled", label, text);
    }

    private String duration(long ms) {
        long positive = Math.max(0, ms);
        if (positive < MINUTE_MS) {
            return String.format(messages.locale(), "%.3f s", (double) positive / SECOND_MS);
        }
        return positive < HOUR_MS
                ? "%d min %d s".formatted(positive / MINUTE_MS, positive % MINUTE_MS / SECOND_MS)
                : "%d h %d min".formatted(positive / HOUR_MS, positive % HOUR_MS / MINUTE_MS);
    }
}
