package io.aplomb.cluster.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the transition graph from the actions that are required and runnable. */
final class GraphBuilder {
    private final Cluster cluster;
    private final Notifications notifications;
    private final OrderingEffects effects;
    private final List<Graph.Synapse> synapses = new ArrayList<>();

    GraphBuilder(Cluster cluster) {
        this.cluster = cluster;
        this.notifications = new Notifications(cluster);
        this.effects = new OrderingEffects(cluster);
    }

    Graph build() {
        List.copyOf(cluster.resources).forEach(this::add);
        List.copyOf(cluster.actions).forEach(this::add);
        return new Graph(List.copyOf(synapses));
    }

    private void add(Resource resource) {
        if (resource instanceof CloneSet clone) {
            addClone(clone);
        } else {
            List.copyOf(resource.actions).forEach(this::add);
            List.copyOf(resource.children()).forEach(this::add);
        }
    }

    private void addClone(CloneSet clone) {
        CollectiveActions views = new CollectiveActions(cluster, effects);
        for (Action action : List.copyOf(clone.actions)) {
            views.view(action, null);
        }
        for (String task : List.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)) {
            notifications.planNotify(clone, clone.notifications.get(task));
        }
        List.copyOf(clone.instances).forEach(this::add);
        List.copyOf(clone.actions).forEach(this::add);
    }

    private void add(Action action) {
        if (action.inGraph || !isInGraph(action)) {
            return;
        }
        action.inGraph = true;
        Map<Action, Action.Input> merged = new HashMap<>();
        List<Action.Input> inputs = new ArrayList<>();
        for (Action.Input input = action.inputs; input != null; input = input.next) {
            Action.Input same = merged.get(input.action);
            if (same == null) {
                Action.Input copy = new Action.Input(input.action, input.kind, null);
                merged.put(input.action, copy);
                inputs.add(copy);
            } else {
                same.kind |= input.kind;
            }
        }
        List<Action> triggers = new ArrayList<>();
        for (Action.Input input : inputs) {
            if (isInGraph(action, input)) {
                triggers.add(input.action);
            }
        }
        int ofResource = action.resource == null ? 0 : action.resource.priority;
        int priority = Math.max(0, Math.max(ofResource, action.priority));
        synapses.add(new Graph.Synapse(action, triggers, priority));
    }

    /** Returns whether an action is part of this transition. */
    static boolean isInGraph(Action action) {
        if (!action.runnable || (action.optional && !action.printAlways)) {
            return false;
        }
        Resource resource = action.resource;
        if (resource != null
                && !resource.managed
                && !action.is(Task.MONITOR)
                && action.intervalMs == 0) {
            return false;
        }
        if (action.pseudo || action.is(Task.FENCE) || action.is(Task.SHUTDOWN)) {
            return true;
        }
        if (action.node == null) {
            return false;
        }
        return action.byCluster || (action.node.online && !action.node.unclean);
    }

    private static boolean changesActions(Action.Input input) {
        return (input.kind
                        & ~(OrderingFlags.FIRST_IN_GRAPH
                                | OrderingFlags.THEN_IN_GRAPH
                                | OrderingFlags.ORDERED))
                != 0;
    }

    /**
     * Returns whether an action must wait for an input. Disables orderings that turn out to be
     * irrelevant.
     */
    static boolean isInGraph(Action action, Action.Input input) {
        Action first = input.action;
        if (input.kind == OrderingFlags.NONE) {
            return false;
        }
        if (!first.runnable) {
            if (!changesActions(input)
                    || input.has(OrderingFlags.ONE_OR_MORE)
                    || input.has(OrderingFlags.THEN_NEEDS_FIRST_MIGRATABLE)) {
                return false;
            }
        }
        if (input.has(OrderingFlags.APPLY_FIRST_NON_MIGRATABLE) && first.migrateRunnable) {
            return false;
        }
        if (input.kind == OrderingFlags.ORDERED
                && first.migrateRunnable
                && first.key.endsWith("_stop_0")) {
            return false;
        }
        if (input.kind == OrderingFlags.LOAD) {
            return loadMatters(action, input);
        }
        if (input.kind == OrderingFlags.ANTI_COLOCATION) {
            boolean elsewhere =
                    first.node != null && action.node != null && first.node != action.node;
            if (elsewhere || first.optional) {
                input.kind = OrderingFlags.NONE;
                return false;
            }
            return true;
        }
        if (first.resource != null
                && first.resource != action.resource
                && first.resource.failed
                && !first.resource.managed
                && first.key.endsWith("_stop_0")
                && action.resource instanceof CloneSet) {
            return false;
        }
        return !first.optional || first.printAlways || first.inGraph || isInGraph(first);
    }

    private static boolean loadMatters(Action action, Action.Input input) {
        Action first = input.action;
        Node targetNode =
                action.resource instanceof Primitive primitive && action.is(Task.MIGRATE_TO)
                        ? primitive.assigned
                        : action.node;
        boolean migrating = action.resource != null && action.is(Task.MIGRATE_TO);
        if (first.node != targetNode || (!migrating && first.optional)) {
            input.kind = OrderingFlags.NONE;
            return false;
        }
        return true;
    }

    /** Returns whether an ordering closes a cycle. */
    static boolean hasLoop(Action start, Action action, Action.Input input) {
        Action first = input.action;
        if (first.visiting || !isInGraph(action, input)) {
            return false;
        }
        if (first == start) {
            return true;
        }
        first.visiting = true;
        boolean found = false;
        for (Action.Input next = first.inputs; next != null && !found; next = next.next) {
            found = hasLoop(start, first, next);
        }
        first.visiting = false;
        return found;
    }
}
