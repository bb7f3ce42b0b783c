package io.aplomb.cluster.controller;

import io.aplomb.cluster.alert.AlertCorrelator;
import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertLog;
import io.aplomb.cluster.alert.Recipients;
import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Derives alert events from committed commands. The alert log is replicated state, so it is
 * identical on every node and a new leader can deliver what its predecessor did not. Pure.
 */
final class AlertRecorder {
    private AlertRecorder() {}

    /** Returns the state after an accepted command, with its alert log updated. */
    static ClusterState record(
            ClusterState before, Command command, ClusterState after, long submittedMs) {
        if (command instanceof Command.AlertsDelivered delivered) {
            return after.with(after.alertLog().withDelivered(delivered.offsets()));
        }
        AlertLog log = after.alertLog();
        boolean changed =
                command instanceof Command.ReplaceConfiguration
                        || command instanceof Command.ChangeMembership;
        if (!log.hasRecipients() && !changed) {
            return after;
        }
        ReplicatedCorrelationContext context = new ReplicatedCorrelationContext(after);
        for (AlertEvent event : events(before, command, after)) {
            log = AlertCorrelator.record(log, event, atMs(command, submittedMs), context);
        }
        if (changed) {
            log = AlertCorrelator.reevaluate(log, atMs(command, submittedMs), context);
            log = log.forRecipients(Recipients.keys(after.configuration()));
        }
        return log.equals(after.alertLog()) ? after : after.with(log);
    }

    /**
     * Returns the command's own timestamp, which is more accurate, or else the time it was
     * submitted.
     */
    private static long atMs(Command command, long submittedMs) {
        return switch (command) {
            case Command.NodeUp it -> it.atMs();
            case Command.NodeDown it -> it.atMs();
            case Command.RecordResults it -> it.atMs();
            case Command.ExpireOperation it -> it.atMs();
            case Command.RecordFencing it -> it.fencing().atMs();
            default -> submittedMs;
        };
    }

    private static List<AlertEvent> events(
            ClusterState before, Command command, ClusterState after) {
        List<AlertEvent> found = new ArrayList<>();
        switch (command) {
            case Command.NodeUp up -> {
                NodeSession known = before.session(up.node());
                if (known == null || !known.up() || !known.incarnation().equals(up.incarnation())) {
                    if (known != null && known.up()) {
                        found.add(nodeLeft(before, up.node(), false, "it restarted"));
                    }
                    found.add(
                            new AlertEvent.NodeChanged(
                                    up.node(), id(after, up.node()), true, false, "", Set.of()));
                }
            }
            case Command.NodeDown down ->
                    found.add(
                            nodeLeft(
                                    before,
                                    down.node(),
                                    isRequestedShutdown(before, down),
                                    down.cause()));
            case Command.SetResourceState set -> found.addAll(set.notices());
            case Command.RecordFencing record -> fenced(before, record.fencing(), found);
            case Command.RecordResults results -> results(before, results, found);
            case Command.ExpireOperation expire ->
                    found.add(
                            operationFinished(
                                    expire.node(),
                                    Results.timedOut(expire.request(), expire.atMs())));
            default -> {
                // Other commands can only change attributes.
            }
        }
        attributes(before, after, found);
        return found;
    }

    private static int id(ClusterState state, String node) {
        return state.membership().find(node).map(Member::number).orElse(0);
    }

    /**
     * Returns whether the node left on request. The clean flag is not enough: a node whose lease
     * expired also stops its resources.
     */
    private static boolean isRequestedShutdown(ClusterState before, Command.NodeDown down) {
        boolean asked =
                Cibs.transients(
                                state(
                                        before.cib().childOrEmpty("status"),
                                        Cibs.nodeId(
                                                before.cib(), before.membership(), down.node())))
                        .containsKey("shutdown");
        boolean runsResources =
                before.membership().find(down.node()).filter(Member::runsResources).isPresent();
        return down.clean() && (asked || !runsResources);
    }

    private static AlertEvent nodeLeft(
            ClusterState before, String node, boolean cleanShutdown, String cause) {
        return new AlertEvent.NodeChanged(
                node,
                id(before, node),
                false,
                cleanShutdown,
                cause,
                cleanShutdown ? Set.of() : RunningResources.onlyOn(before, node));
    }

    /** Adds the events of a fencing record. Lease expiry is not reported as fencing. */
    private static void fenced(ClusterState before, FencingRecord fencing, List<AlertEvent> found) {
        boolean off = !fencing.action().equals("on");
        boolean wasOnline = off && fencing.succeeded() && before.isUp(fencing.target());
        if (!fencing.device().equals(FencingRecord.LEASE)) {
            found.add(
                    new AlertEvent.Fenced(
                            fencing.target(),
                            fencing.action(),
                            fencing.device(),
                            fencing.by(),
                            fencing.succeeded(),
                            wasOnline,
                            fencing.detail(),
                            wasOnline
                                    ? RunningResources.onlyOn(before, fencing.target())
                                    : Set.of()));
        }
        if (wasOnline) {
            found.add(nodeLeft(before, fencing.target(), false, "it was fenced"));
        }
    }

    private static void results(
            ClusterState before, Command.RecordResults results, List<AlertEvent> found) {
        NodeSession session = before.session(results.node());
        long recorded = session == null ? 0 : session.lastResult();
        long number = results.first();
        for (OperationResult result : results.results()) {
            boolean isNew = number++ > recorded;
            if (isNew
                    && result.status() != OperationResult.Status.CANCELLED
                    && !result.request().operation().equals("cancel")) {
                found.add(operationFinished(results.node(), result));
            }
        }
    }

    private static AlertEvent.OperationFinished operationFinished(
            String node, OperationResult result) {
        OperationRequest request = result.request();
        return new AlertEvent.OperationFinished(
                node,
                request.resource(),
                request.operation(),
                request.intervalMs(),
                result.rc(),
                result.status().code(),
                request.expectedRc(),
                result.executedMs(),
                result.exitReason());
    }

    /**
     * Adds attribute changes, for online nodes only: a node that leaves loses all its attributes.
     */
    private static void attributes(
            ClusterState before, ClusterState after, List<AlertEvent> found) {
        Element oldStatus = before.cib().childOrEmpty("status");
        Element newStatus = after.cib().childOrEmpty("status");
        for (Element node : newStatus.children("node_state")) {
            String name = node.attribute("uname", "");
            Element known = state(oldStatus, node.id());
            if (known.equals(node) || !after.isUp(name)) {
                continue;
            }
            Map<String, String> old = Cibs.transients(known);
            Map<String, String> now = Cibs.transients(node);
            TreeSet<String> names = new TreeSet<>(old.keySet());
            names.addAll(now.keySet());
            for (String each : names) {
                String value = now.getOrDefault(each, "");
                if (!value.equals(old.getOrDefault(each, ""))) {
                    found.add(new AlertEvent.AttributeChanged(name, id(after, name), each, value));
                }
            }
        }
    }

    private static Element state(Element status, String id) {
        for (Element node : status.children("node_state")) {
            if (node.id().equals(id)) {
                return node;
            }
        }
        return Element.of("node_state");
    }

    /** Derives the running resources from the operation history. */
    static final class RunningResources {
        private static final Set<String> STARTING = Set.of("start", "migrate_from", "demote");

        private RunningResources() {}

        /** Returns the resources that run on the node and on no other online node. */
        static Set<ActiveResource> onlyOn(ClusterState state, String node) {
            Set<ActiveResource> here = new HashSet<>();
            Set<ActiveResource> elsewhere = new HashSet<>();
            for (Element each : state.cib().childOrEmpty("status").children("node_state")) {
                String name = each.attribute("uname", "");
                if (name.equals(node)) {
                    here.addAll(on(each));
                } else if (state.isUp(name)) {
                    elsewhere.addAll(on(each));
                }
            }
            here.removeAll(elsewhere);
            return here;
        }

        private static Set<ActiveResource> on(Element node) {
            Set<ActiveResource> found = new HashSet<>();
            for (Element entry :
                    node.childOrEmpty("lrm").childOrEmpty("lrm_resources").children()) {
                for (Element last : entry.children("lrm_rsc_op")) {
                    if (!last.id().equals(entry.id() + "_last_0")
                            || "stonith".equals(entry.attribute("class"))) {
                        continue;
                    }
                    String rc = last.attribute("rc-code", "");
                    String operation = last.attribute("operation", "");
                    boolean probedPromoted = operation.equals("monitor") && rc.equals("8");
                    boolean promoted = operation.equals("promote") && rc.equals("0");
                    if (probedPromoted || promoted) {
                        found.add(new ActiveResource(entry.id(), true));
                    } else if (rc.equals("0")
                            && (STARTING.contains(operation) || operation.equals("monitor"))) {
                        found.add(new ActiveResource(entry.id(), false));
                    }
                }
            }
            return found;
        }
    }
}
