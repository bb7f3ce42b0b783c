package io.aplomb.cluster.alert;

import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.NodeChanged;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.alert.AlertMessage.Status;
import io.aplomb.cluster.explain.Language;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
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

    /** French translations of the causes that the controller records when a node leaves. */
    private static final Map<String, String> FRENCH =
            Map.of(
                    "it is not responding",
                    "il se tait",
                    "its process is dead",
                    "son processus est mort",
                    "it announced its shutdown",
                    "il a dit au revoir",
                    "it shut down cleanly",
                    "comme demandé",
                    "it is scheduled for fencing",
                    "il doit être isolé",
                    "it was fenced",
                    "il a été isolé",
                    "it restarted",
                    "il a redémarré",
                    "it stopped its resources because its lease expired",
                    "son bail étant échu, il a arrêté ses ressources lui-même");

    private final Language language;
    private final ZoneId zone;

    /** Creates a formatter. @param zone the time zone for timestamps */
    public AlertFormatter(Language language, ZoneId zone) {
        this.language = language;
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

    private boolean isFrench() {
        return language == Language.FRENCH;
    }

    private String localize(String english, String french, Object... values) {
        return (isFrench() ? french : english).formatted(values);
    }

    /** Returns the one-line summary of a message. */
    public String subject(AlertMessage message) {
        String line = line(message.mainRecord());
        long more = message.records().size() - 1L;
        boolean several = message.status() == Status.NOTICE && more > 0;
        return status(message.status())
                + (isFrench() ? " : " : ": ")
                + line
                + (several ? localize(" (and %d more)", " (et %d autres)", more) : "");
    }

    /** Returns the localized label of a status. */
    String status(Status status) {
        return switch (status) {
            case ALARM -> localize("ALARM", "ALERTE");
            case UPDATE -> localize("update", "suite");
            case RESTORED -> localize("restored", "service rétabli");
            case RECOVERED -> localize("recovered", "fin d'alerte");
            case NOTICE -> localize("notice", "information");
        };
    }

    /**
     * Returns the body of a message, with one LF-terminated line per event. @param cluster the
     * cluster name @param by the sending node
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
                    .append(
                            localize(
                                    "Resources that ran only on this node: %s",
                                    "Ce qui tournait là et nulle part ailleurs : %s",
                                    names(exclusiveResources)))
                    .append('\n');
        }
        text.append('\n');
        if (message.incident() > 0) {
            text.append(localize("Incident %d. ", "Incident %d. ", message.incident()));
        }
        text.append(
                        localize(
                                "Cluster %s, reported by %s.",
                                "Grappe %s, annoncé par %s.", cluster, by))
                .append('\n');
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
                    active.resource()
                            + (active.promoted() ? localize(" (promoted)", " (promue)") : ""));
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
                            ? localize(
                                    "%2$s: attribute %1$s was deleted",
                                    "%2$s : l'attribut %1$s a disparu",
                                    attribute.name(),
                                    attribute.node())
                            : localize(
                                    "%2$s: attribute %1$s is now %3$s",
                                    "%2$s : l'attribut %1$s vaut maintenant %3$s",
                                    attribute.name(),
                                    attribute.node(),
                                    attribute.value());
            case IncidentTransition transition -> transition(transition, alert.atMs());
        };
    }

    private String node(NodeChanged node) {
        if (node.online()) {
            return localize("node %s is online", "le nœud %s est là", node.node());
        }
        String why = isFrench() ? FRENCH.getOrDefault(node.cause(), node.cause()) : node.cause();
        String cause = why.isEmpty() ? "" : " (" + why + ')';
        return node.cleanShutdown()
                ? localize("node %s has left", "le nœud %s est parti", node.node()) + cause
                : localize("node %s is lost", "le nœud %s est perdu", node.node()) + cause;
    }

    private String fencing(Fenced fenced) {
        if (!fenced.succeeded()) {
            return localize(
                            "fencing of node %s (%s) failed",
                            "échec de l'isolation du nœud %s (%s)",
                            fenced.target(),
                            fenced.action())
                    + (fenced.detail().isEmpty()
                            ? ""
                            : (isFrench() ? " : " : ": ") + fenced.detail());
        }
        return fenced.device().equals(Fenced.HUMAN)
                ? localize(
                        "an operator confirmed that node %s is down",
                        "une personne dit que le nœud %s est arrêté", fenced.target())
                : localize(
                        "node %s was fenced (%s) by %s, requested by %s",
                        "le nœud %s a été isolé (%s) par %s, à la demande de %s",
                        fenced.target(),
                        fenced.action(),
                        fenced.device(),
                        fenced.by());
    }

    private String operation(OperationFinished operated) {
        String where = operated.resource() + (isFrench() ? " : " : ": ") + operated.operation();
        if (operated.succeeded()) {
            return localize(
                    "%s on %s done in %d ms",
                    "%s sur %s fait en %d ms", where, operated.node(), operated.executedMs());
        }
        return localize("%s on %s failed", "%s sur %s en échec", where, operated.node())
                + (isFrench() ? " : " : ": ")
                + EventFields.outcome(operated)
                + (operated.reason().isEmpty() ? "" : " (" + operated.reason() + ')');
    }

    private String transition(IncidentTransition transition, long atMs) {
        String after = duration(atMs - transition.sinceMs());
        String subject = transition.subject();
        return switch (transition.outcome()) {
            case RESTORED ->
                    localize(
                            "all resources that ran only on %s are running elsewhere, after %s",
                            "tout ce qui tournait sur %s seul tourne ailleurs, après %s",
                            subject,
                            after);
            case RECOVERED ->
                    switch (transition.kind()) {
                        case NODE ->
                                localize(
                                        "node %s is back online, after %s",
                                        "le nœud %s est de retour, après %s", subject, after);
                        case RESOURCE ->
                                localize(
                                        "%s has recovered, after %s",
                                        "%s est de nouveau en état, après %s", subject, after);
                        case FENCING ->
                                localize(
                                        "fencing of node %s no longer fails, after %s",
                                        "l'isolation du nœud %s n'échoue plus, après %s",
                                        subject,
                                        after);
                    };
            case DROPPED ->
                    localize(
                            "%s is no longer required, after %s",
                            "%s n'est plus demandé, après %s", subject, after);
        };
    }

    private String duration(long ms) {
        long positive = Math.max(0, ms);
        if (positive < MINUTE_MS) {
            String seconds = "%d.%03d s".formatted(positive / SECOND_MS, positive % SECOND_MS);
            return isFrench() ? seconds.replace('.', ',') : seconds;
        }
        return positive < HOUR_MS
                ? "%d min %d s".formatted(positive / MINUTE_MS, positive % MINUTE_MS / SECOND_MS)
                : "%d h %d min".formatted(positive / HOUR_MS, positive % HOUR_MS / MINUTE_MS);
    }
}
