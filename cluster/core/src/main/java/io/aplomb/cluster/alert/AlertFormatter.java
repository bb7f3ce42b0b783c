package io.aplomb.cluster.alert;

import io.aplomb.api.notify.Notification.Status;
import io.aplomb.api.notify.NotificationFormatter;
import io.aplomb.base.text.Messages;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.alert.AlertEvent.NodeChanged;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import io.aplomb.cluster.explain.Language;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Formats alert messages in English or French. External text, such as an agent's exit reason, is
 * not translated. Immutable.
 */
public final class AlertFormatter {
    private final Messages messages;
    private final NotificationFormatter shared;

    /**
     * Creates a formatter.
     *
     * @param zone the time zone for timestamps
     */
    public AlertFormatter(Language language, ZoneId zone) {
        this.messages = Messages.of(AlertFormatter.class, language == Language.FRENCH);
        this.shared = new NotificationFormatter(language == Language.FRENCH, zone);
    }

    /**
     * Returns the language selected by an alert's option: French if it starts with {@code fr},
     * otherwise English.
     */
    public static Language language(String option) {
        return NotificationFormatter.isFrench(option) ? Language.FRENCH : Language.ENGLISH;
    }

    /** Returns the one-line summary of a message. */
    public String subject(AlertMessage message) {
        String line = line(message.mainRecord()).lines().findFirst().orElse("");
        long more = message.records().size() - 1L;
        boolean several = message.status() == Status.NOTICE && more > 0;
        return shared.subject(
                message.status(), several ? messages.format("subject.more", line, more) : line);
    }

    /**
     * Returns the body of a message, with one LF-terminated line per event.
     *
     * @param cluster the cluster name
     * @param by the sending node
     */
    public String text(AlertMessage message, String cluster, String by) {
        StringBuilder text = new StringBuilder();
        text.append(shared.dateLine(message.records().getFirst().atMs()));
        for (AlertRecord alert : message.records()) {
            if (isCoveredByMainRecord(alert, message.mainRecord())) {
                continue;
            }
            text.append(shared.eventLine(alert.atMs(), line(alert)));
        }
        Set<ActiveResource> exclusiveResources =
                exclusiveResources(message.records().getFirst().event());
        if (message.status() == Status.ALARM && !exclusiveResources.isEmpty()) {
            text.append('\n')
                    .append(messages.format("exclusiveResources", names(exclusiveResources)))
                    .append('\n');
        }
        return text.append(shared.footer(message.incident(), cluster, by)).toString();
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

    /** Returns the description of one event. Any further lines have details. */
    public String line(AlertRecord alert) {
        return switch (alert.event()) {
            case NodeChanged node -> node(node);
            case Fenced fenced -> fencing(fenced);
            case OperationFinished operated -> operation(operated);
            case AlertEvent.ResourceNotice notice -> notice(notice);
            case AlertEvent.QuorumChanged quorum ->
                    quorum.present()
                            ? messages.format("quorum.regained", quorum.node())
                            : messages.format("quorum.lost", quorum.node(), quorum.detail());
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

    private String notice(AlertEvent.ResourceNotice notice) {
        String what = messages.find("notice." + notice.kind()).orElse(notice.kind());
        String line =
                notice.node().isEmpty()
                        ? messages.format("labelled", notice.resource(), what)
                        : messages.format("notice", notice.resource(), notice.node(), what);
        List<String> details = notice.text().lines().toList();
        return details.isEmpty()
                ? line
                : line
                        + " ("
                        + details.getFirst()
                        + ')'
                        + details.stream()
                                .skip(1)
                                .map(more -> "\n    " + more)
                                .collect(Collectors.joining());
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
            return fenced.detail().isEmpty()
                    ? failure
                    : messages.format("labelled", failure, fenced.detail());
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
        return operated.succeeded()
                ? shared.succeeded(
                        operated.resource(),
                        operated.operation(),
                        operated.node(),
                        operated.executedMs())
                : shared.failed(
                        operated.resource(),
                        operated.operation(),
                        operated.node(),
                        EventFields.outcome(operated),
                        operated.reason());
    }

    private String transition(IncidentTransition transition, long atMs) {
        long afterMs = atMs - transition.sinceMs();
        String after = shared.duration(afterMs);
        String subject = transition.subject();
        return switch (transition.outcome()) {
            case RESTORED -> messages.format("restored", subject, after);
            case RECOVERED ->
                    transition.kind() == Incident.Kind.RESOURCE
                            ? shared.recovered(subject, afterMs)
                            : messages.format("recovered." + transition.kind(), subject, after);
            case DROPPED -> messages.format("dropped", subject, after);
        };
    }
}
