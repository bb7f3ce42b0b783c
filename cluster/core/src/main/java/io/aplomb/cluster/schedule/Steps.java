package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a transition graph into self-contained steps. */
final class Steps {
    private static final String META = "CRM_meta_";

    private final Cluster cluster;
    private final Digests digests;
    private final GraphXml graphXml;
    private final Map<Resource, Map<String, String>> instances = new HashMap<>();

    private Steps(Cluster cluster) {
        this.cluster = cluster;
        this.digests = new Digests(cluster);
        this.graphXml = new GraphXml(cluster);
    }

    static List<Step> of(Cluster cluster, Graph graph) {
        Steps steps = new Steps(cluster);
        List<Step> all = new ArrayList<>();
        graph.synapses().forEach(synapse -> all.add(steps.step(synapse)));
        return all;
    }

    private Step step(Graph.Synapse synapse) {
        Action action = synapse.action();
        Map<String, String> parameters = graphXml.attributes(action);
        addInstances(action, parameters);
        addStopTimeout(action, parameters);
        Element agent =
                action.resource instanceof Primitive primitive && !action.pseudo
                        ? GraphXml.agent(primitive)
                        : Element.of("primitive", Map.of());
        return new Step(
                action.number,
                kind(action),
                action.key,
                action.task,
                action.node == null ? null : action.node.name,
                agent.id(),
                agent.attribute("class", ""),
                agent.attribute("provider"),
                agent.attribute("type", ""),
                action.intervalMs,
                number(parameters.get(META + "timeout")),
                number(parameters.get(META + "start_delay")),
                parameters,
                Settings.number(action.meta.get("op_target_rc"), 0),
                digest(action),
                synapse.priority(),
                synapse.inputs().stream().map(input -> input.number).toList());
    }

    /** Adds the stop timeout, which the node needs if it has to stop the resource on its own. */
    private void addStopTimeout(Action action, Map<String, String> parameters) {
        if (!action.pseudo && action.node != null && action.resource instanceof Primitive of) {
            long timeoutMs = digests.timeout(of, action.node, Task.STOP, 0);
            parameters.put(Step.STOP_TIMEOUT, Long.toString(timeoutMs));
        }
    }

    private static long number(@Nullable String text) {
        try {
            return text == null ? 0 : Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private static Step.Kind kind(Action action) {
        if (action.pseudo) {
            return Step.Kind.PSEUDO;
        }
        return switch (action.task) {
            case Task.FENCE -> Step.Kind.FENCE;
            case Task.SHUTDOWN -> Step.Kind.SHUTDOWN;
            case Task.CLEAR_FAILURES -> Step.Kind.CLEAR_FAILURES;
            case Task.HISTORY_DELETE, Task.DELETE -> Step.Kind.FORGET;
            default -> Step.Kind.OPERATION;
        };
    }

    private String digest(Action action) {
        if (action.pseudo
                || action.node == null
                || action.is(Task.NOTIFY)
                || !(action.resource instanceof Primitive primitive)) {
            return "";
        }
        String digested =
                action.isProbe() || action.is(Task.MIGRATE_FROM) || action.is(Task.PROMOTE)
                        ? Task.START
                        : action.task;
        return digests.digest(primitive, action.node, digested, action.intervalMs);
    }

    /**
     * Adds the notification variables for an instance of a clone with notifications enabled.
     *
     * <p>Source: Pacemaker Administration, "Clone notifications".
     */
    private void addInstances(Action action, Map<String, String> parameters) {
        CloneSet clone = action.resource == null ? null : action.resource.cloneSet();
        if (clone == null || !clone.notify || action.pseudo) {
            return;
        }
        parameters.putAll(instances.computeIfAbsent(clone, _ -> NotifyLists.of(cluster, clone)));
    }
}
