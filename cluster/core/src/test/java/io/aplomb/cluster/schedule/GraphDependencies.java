package io.aplomb.cluster.schedule;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A transition graph with queries for transitive dependencies between its steps. */
final class GraphDependencies {
    private final Map<Action, List<Action>> inputs = new IdentityHashMap<>();
    private final Map<Action, Set<Action>> known = new HashMap<>();
    private final List<Action> steps;

    GraphDependencies(Decision decision) {
        decision.graph()
                .synapses()
                .forEach(synapse -> inputs.put(synapse.action(), synapse.inputs()));
        steps = decision.graph().synapses().stream().map(Graph.Synapse::action).toList();
    }

    List<Action> steps() {
        return steps;
    }

    /** Returns the steps that perform a task on a resource, on any node. */
    List<Action> steps(Resource resource, String task) {
        return steps.stream()
                .filter(step -> step.resource == resource && step.is(task) && step.intervalMs == 0)
                .toList();
    }

    @Nullable Action fencingOf(Node node) {
        for (Action step : steps) {
            boolean off = !"on".equals(step.meta.get("stonith_action"));
            if (step.is(Task.FENCE) && step.node == node && off) {
                return step;
            }
        }
        return null;
    }

    boolean waitsFor(Action later, Action earlier) {
        return known.computeIfAbsent(later, this::all).contains(earlier);
    }

    private Set<Action> all(Action step) {
        Set<Action> found = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Action> open = new ArrayDeque<>(List.of(step));
        while (!open.isEmpty()) {
            for (Action input : inputs.getOrDefault(open.pop(), List.of())) {
                if (found.add(input)) {
                    open.push(input);
                }
            }
        }
        return found;
    }
}
