package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.Cibs.element;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.IncidentOutcome;
import io.aplomb.cluster.alert.AlertLog;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Incident;
import io.aplomb.cluster.model.Element;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the alert log to and from element trees. Pure. */
final class AlertLogTrees {
    private AlertLogTrees() {}

    static Element of(AlertLog alertLog) {
        return element(
                        "bulletin",
                        "last",
                        Long.toString(alertLog.last()),
                        "clock",
                        Long.toString(alertLog.clockMs()))
                .withChildren(alertLog.pending().stream().map(AlertLogTrees::ofRecord).toList())
                .withChild(
                        element("open")
                                .withChildren(
                                        alertLog.open().stream()
                                                .map(AlertLogTrees::ofIncident)
                                                .toList()))
                .withChild(ofOffsets("told", alertLog.withDelivered()));
    }

    static AlertLog alertLog(Element tree) {
        return new AlertLog(
                Trees.number(tree, "last"),
                Trees.number(tree, "clock"),
                tree.children("news").stream().map(AlertLogTrees::alertRecord).toList(),
                tree.childOrEmpty("open").children("incident").stream()
                        .map(AlertLogTrees::incident)
                        .toList(),
                offsets(tree.childOrEmpty("told")));
    }

    static Element ofOffsets(String name, Map<String, Long> offsets) {
        Map<String, String> pairs = new LinkedHashMap<>();
        offsets.forEach((key, offset) -> pairs.put(key, Long.toString(offset)));
        return Trees.ofPairs(name, pairs);
    }

    static Map<String, Long> offsets(Element tree) {
        Map<String, Long> offsets = new LinkedHashMap<>();
        Trees.pairs(tree).forEach((key, offset) -> offsets.put(key, Cibs.number(offset)));
        return offsets;
    }

    private static Element ofRecord(AlertRecord alertRecord) {
        return element(
                        "news",
                        "number",
                        Long.toString(alertRecord.number()),
                        "at",
                        Long.toString(alertRecord.atMs()),
                        "incident",
                        Long.toString(alertRecord.incident()))
                .withChild(ofEvent(alertRecord.event()));
    }

    private static AlertRecord alertRecord(Element tree) {
        return new AlertRecord(
                Trees.number(tree, "number"),
                Trees.number(tree, "at"),
                event(tree.children().getFirst()),
                Trees.number(tree, "incident"));
    }

    private static Element ofEvent(AlertEvent event) {
        return switch (event) {
            case AlertEvent.NodeChanged it ->
                    element("node", "node", it.node(), "id", Integer.toString(it.nodeId()))
                            .with("there", Trees.flag(it.online()))
                            .with("order", Trees.flag(it.cleanShutdown()))
                            .with("cause", it.cause())
                            .withChildren(ofActiveResources(it.exclusiveResources()));
            case AlertEvent.Fenced it ->
                    element("fenced", "target", it.target(), "action", it.action())
                            .with("device", it.device())
                            .with("by", it.by())
                            .with("ok", Trees.flag(it.succeeded()))
                            .with("there", Trees.flag(it.wasOnline()))
                            .with("detail", it.detail())
                            .withChildren(ofActiveResources(it.exclusiveResources()));
            case AlertEvent.OperationFinished it ->
                    element("operated", "node", it.node(), "resource", it.resource())
                            .with("operation", it.operation())
                            .with("interval", Long.toString(it.intervalMs()))
                            .with("rc", Integer.toString(it.rc()))
                            .with("status", Integer.toString(it.status()))
                            .with("target", Integer.toString(it.targetRc()))
                            .with("executed", Long.toString(it.executedMs()))
                            .with("reason", it.reason());
            case AlertEvent.AttributeChanged it ->
                    element("attribute", "node", it.node(), "id", Integer.toString(it.nodeId()))
                            .with("name", it.name())
                            .with("value", it.value());
            case AlertEvent.IncidentTransition it ->
                    element("turned", "turn", it.outcome().name(), "kind", it.kind().name())
                            .with("subject", it.subject())
                            .with("since", Long.toString(it.sinceMs()));
        };
    }

    private static AlertEvent event(Element tree) {
        return switch (tree.name()) {
            case "node" ->
                    new AlertEvent.NodeChanged(
                            Trees.text(tree, "node"),
                            (int) Trees.number(tree, "id"),
                            Trees.flag(tree, "there"),
                            Trees.flag(tree, "order"),
                            Trees.text(tree, "cause"),
                            Set.copyOf(activeResources(tree)));
            case "fenced" ->
                    new AlertEvent.Fenced(
                            Trees.text(tree, "target"),
                            Trees.text(tree, "action"),
                            Trees.text(tree, "device"),
                            Trees.text(tree, "by"),
                            Trees.flag(tree, "ok"),
                            Trees.flag(tree, "there"),
                            Trees.text(tree, "detail"),
                            Set.copyOf(activeResources(tree)));
            case "operated" ->
                    new AlertEvent.OperationFinished(
                            Trees.text(tree, "node"),
                            Trees.text(tree, "resource"),
                            Trees.text(tree, "operation"),
                            Trees.number(tree, "interval"),
                            (int) Trees.number(tree, "rc"),
                            (int) Trees.number(tree, "status"),
                            (int) Trees.number(tree, "target"),
                            Trees.number(tree, "executed"),
                            Trees.text(tree, "reason"));
            case "attribute" ->
                    new AlertEvent.AttributeChanged(
                            Trees.text(tree, "node"),
                            (int) Trees.number(tree, "id"),
                            Trees.text(tree, "name"),
                            Trees.text(tree, "value"));
            case "turned" ->
                    new AlertEvent.IncidentTransition(
                            IncidentOutcome.valueOf(Trees.text(tree, "turn")),
                            Incident.Kind.valueOf(Trees.text(tree, "kind")),
                            Trees.text(tree, "subject"),
                            Trees.number(tree, "since"));
            default ->
                    throw new IllegalArgumentException("unknown alert event '" + tree.name() + "'");
        };
    }

    /** Sorts the resources so that equal states encode to identical bytes. */
    private static List<Element> ofActiveResources(Collection<ActiveResource> all) {
        return all.stream()
                .map(
                        active ->
                                element("ran", "resource", active.resource())
                                        .with("promoted", Trees.flag(active.promoted())))
                .sorted(java.util.Comparator.comparing(Element::toString))
                .toList();
    }

    private static List<ActiveResource> activeResources(Element tree) {
        return tree.children("ran").stream()
                .map(
                        each ->
                                new ActiveResource(
                                        Trees.text(each, "resource"), Trees.flag(each, "promoted")))
                .toList();
    }

    private static Element ofIncident(Incident it) {
        return element("incident", "id", Long.toString(it.id()), "kind", it.kind().name())
                .with("subject", it.subject())
                .with("operation", it.operation())
                .with("since", Long.toString(it.sinceMs()))
                .with("back", Trees.flag(it.nodeIsBack()))
                .withChildren(
                        it.missing().stream()
                                .map(
                                        active ->
                                                element("ran", "resource", active.resource())
                                                        .with(
                                                                "promoted",
                                                                Trees.flag(active.promoted())))
                                .toList());
    }

    private static Incident incident(Element tree) {
        return new Incident(
                Trees.number(tree, "id"),
                Incident.Kind.valueOf(Trees.text(tree, "kind")),
                Trees.text(tree, "subject"),
                Trees.text(tree, "operation"),
                Trees.number(tree, "since"),
                activeResources(tree),
                Trees.flag(tree, "back"));
    }
}
