package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the implicit orderings and colocations that follow from each resource's type. */
final class InternalConstraints {
    private static final int THEN_FOLLOWS =
            OrderingFlags.FIRST_BLOCKS
                    | OrderingFlags.FIRST_IMPLIES_THEN
                    | OrderingFlags.THEN_IN_GRAPH;

    private final Cluster cluster;
    private final Orderings orderings;
    private final ActionFactory actions;
    private final Fencing fencing;

    InternalConstraints(Cluster cluster) {
        this.cluster = cluster;
        this.orderings = new Orderings(cluster);
        this.actions = new ActionFactory(cluster);
        this.fencing = new Fencing(cluster);
    }

    void addAll() {
        cluster.resources.forEach(this::add);
    }

    private void add(Resource resource) {
        switch (resource) {
            case Primitive primitive -> addPrimitive(primitive);
            case Group group -> addGroup(group);
            case CloneSet clone -> addClone(clone);
        }
    }

    private void addPrimitive(Primitive resource) {
        if (!resource.managed) {
            return;
        }
        orderings.tasks(
                resource,
                Task.STOP,
                resource,
                Task.START,
                OrderingFlags.ORDERED | OrderingFlags.FIRST_IMPLIES_THEN | OrderingFlags.RESTART);
        if (resource.top().promotable || resource.role.above(Role.UNPROMOTED)) {
            orderings.tasks(
                    resource, Task.DEMOTE, resource, Task.STOP, OrderingFlags.PROMOTED_NEEDS_FIRST);
            orderings.tasks(
                    resource, Task.START, resource, Task.PROMOTE, OrderingFlags.FIRST_BLOCKS);
        }
        orderings.tasks(
                resource,
                Task.HISTORY_DELETE,
                resource,
                Task.MONITOR,
                OrderingFlags.SAME_NODE | OrderingFlags.THEN_CANCELS_FIRST);
        List<Node> nodes = new ArrayList<>(resource.allowed.keySet());
        nodes.sort(NodeNames.BY_NAME);
        if (!resource.fenceDevice && cluster.unfencing && resource.needsUnfencing) {
            nodes.forEach(node -> orderAroundUnfencing(resource, node));
        }
        if (!resource.utilization.isEmpty() && Utilization.isEnabled(cluster)) {
            orderByLoad(resource, nodes);
        }
    }

    private void orderAroundUnfencing(Primitive resource, Node node) {
        Action unfence = fencing.request(node, "on", true, null, false);
        orderings.taskThen(
                resource, Task.STOP, unfence, OrderingFlags.ORDERED | OrderingFlags.SAME_NODE);
        orderings.actionThen(
                unfence,
                resource,
                Task.START,
                OrderingFlags.IMPLIES_THEN_ON_NODE | OrderingFlags.SAME_NODE);
    }

    /** Orders starts on a node after the stops that free its capacity. */
    private void orderByLoad(Primitive resource, List<Node> nodes) {
        for (Node node : resource.runningOn) {
            orderings.taskThen(resource, Task.STOP, loadStopped(node), OrderingFlags.LOAD);
        }
        for (Node node : nodes) {
            Action stopped = loadStopped(node);
            orderings.actionThen(stopped, resource, Task.START, OrderingFlags.LOAD);
            orderings.actionThen(stopped, resource, Task.MIGRATE_TO, OrderingFlags.LOAD);
        }
    }

    private Action loadStopped(Node node) {
        Action action = actions.clusterPseudoAction("load_stopped_" + node.name);
        if (action.node == null) {
            action.node = node;
            action.optional = false;
        }
        return action;
    }

    private void addGroup(Group group) {
        orderings.tasks(group, Task.STOP, group, Task.STOPPED, OrderingFlags.FIRST_BLOCKS);
        orderings.tasks(group, Task.STOPPED, group, Task.START, OrderingFlags.ORDERED);
        orderings.tasks(group, Task.START, group, Task.STARTED, OrderingFlags.FIRST_BLOCKS);
        Primitive previous = null;
        Primitive lastActive = null;
        for (Primitive member : group.members) {
            addMember(group, member, previous);
            if (!member.runningOn.isEmpty()) {
                if (group.ordered
                        && previous != null
                        && previous.runningOn.isEmpty()
                        && lastActive != null) {
                    orderings.stops(member, lastActive, OrderingFlags.ORDERED);
                }
                lastActive = member;
            }
            previous = member;
        }
    }

    private void addMember(Group group, Primitive member, @Nullable Primitive previous) {
        addPrimitive(member);
        int down = OrderingFlags.FIRST_IN_GRAPH;
        int afterDown = OrderingFlags.THEN_IN_GRAPH;
        if (previous == null) {
            if (group.ordered) {
                down |= OrderingFlags.ORDERED;
                afterDown = OrderingFlags.FIRST_IMPLIES_THEN;
            }
        } else if (group.colocated) {
            Colocations.add(
                    cluster,
                    new Colocation(
                            "group:internal_colocation",
                            "#uname",
                            member,
                            previous,
                            Role.UNKNOWN,
                            Role.UNKNOWN,
                            Scores.INFINITY,
                            member.critical));
        }
        boolean promotable = group.top().promotable;
        if (promotable) {
            orderings.tasks(group, Task.DEMOTE, member, Task.DEMOTE, down);
            orderings.tasks(member, Task.DEMOTE, group, Task.DEMOTED, afterDown);
            orderings.tasks(member, Task.PROMOTE, group, Task.PROMOTED, THEN_FOLLOWS);
            orderings.tasks(
                    group, Task.PROMOTE, member, Task.PROMOTE, OrderingFlags.FIRST_IN_GRAPH);
        }
        orderings.stops(group, member, down);
        orderings.tasks(member, Task.STOP, group, Task.STOPPED, afterDown);
        orderings.starts(group, member, OrderingFlags.FIRST_IN_GRAPH);
        orderings.tasks(member, Task.START, group, Task.STARTED, THEN_FOLLOWS);
        if (!group.ordered) {
            int together =
                    OrderingFlags.FIRST_IMPLIES_THEN
                            | OrderingFlags.FIRST_BLOCKS
                            | OrderingFlags.FIRST_IN_GRAPH;
            orderings.starts(group, member, together);
            if (promotable) {
                orderings.tasks(group, Task.PROMOTE, member, Task.PROMOTE, together);
            }
        } else if (previous != null) {
            int next = OrderingFlags.FIRST_IMPLIES_THEN | OrderingFlags.FIRST_BLOCKS;
            orderings.starts(previous, member, next);
            orderings.stops(member, previous, OrderingFlags.ORDERED | OrderingFlags.RESTART);
            if (promotable) {
                orderings.tasks(previous, Task.PROMOTE, member, Task.PROMOTE, next);
                orderings.tasks(member, Task.DEMOTE, previous, Task.DEMOTE, OrderingFlags.ORDERED);
            }
        } else {
            orderings.starts(group, member, OrderingFlags.NONE);
            if (promotable) {
                orderings.tasks(group, Task.PROMOTE, member, Task.PROMOTE, OrderingFlags.NONE);
            }
        }
    }

    private void addClone(CloneSet clone) {
        orderings.tasks(clone, Task.STOPPED, clone, Task.START, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.START, clone, Task.STARTED, OrderingFlags.FIRST_BLOCKS);
        orderings.tasks(clone, Task.STOP, clone, Task.STOPPED, OrderingFlags.FIRST_BLOCKS);
        if (clone.promotable) {
            orderings.tasks(clone, Task.DEMOTED, clone, Task.STOP, OrderingFlags.ORDERED);
            orderings.tasks(clone, Task.STARTED, clone, Task.PROMOTE, OrderingFlags.FIRST_BLOCKS);
        }
        if (clone.ordered) {
            clone.instances.sort(Comparator.comparingInt(Instances::number));
        }
        Resource previous = null;
        for (Resource instance : clone.instances) {
            add(instance);
            orderings.starts(
                    clone, instance, OrderingFlags.FIRST_BLOCKS | OrderingFlags.FIRST_IN_GRAPH);
            orderings.tasks(instance, Task.START, clone, Task.STARTED, OrderingFlags.THEN_IN_GRAPH);
            if (clone.ordered && previous != null) {
                orderings.starts(previous, instance, OrderingFlags.ORDERED);
            }
            orderings.stops(clone, instance, OrderingFlags.FIRST_IN_GRAPH);
            orderings.tasks(instance, Task.STOP, clone, Task.STOPPED, OrderingFlags.THEN_IN_GRAPH);
            if (clone.ordered && previous != null) {
                orderings.stops(instance, previous, OrderingFlags.ORDERED);
            }
            previous = instance;
        }
        if (clone.promotable) {
            addPromotable(clone);
        }
    }

    private void addPromotable(CloneSet clone) {
        orderings.tasks(clone, Task.STOPPED, clone, Task.START, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.STOPPED, clone, Task.PROMOTE, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.STARTED, clone, Task.PROMOTE, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.DEMOTED, clone, Task.START, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.DEMOTED, clone, Task.STOP, OrderingFlags.ORDERED);
        orderings.tasks(clone, Task.DEMOTED, clone, Task.PROMOTE, OrderingFlags.ORDERED);
        Resource previous = null;
        for (Resource instance : clone.instances) {
            orderings.tasks(instance, Task.DEMOTE, instance, Task.PROMOTE, OrderingFlags.ORDERED);
            orderings.tasks(clone, Task.PROMOTE, instance, Task.PROMOTE, OrderingFlags.ORDERED);
            orderings.tasks(instance, Task.PROMOTE, clone, Task.PROMOTED, OrderingFlags.ORDERED);
            if (clone.ordered && previous != null) {
                orderings.tasks(
                        previous, Task.PROMOTE, instance, Task.PROMOTE, OrderingFlags.ORDERED);
            }
            orderings.tasks(
                    clone, Task.DEMOTE, instance, Task.DEMOTE, OrderingFlags.FIRST_IN_GRAPH);
            orderings.tasks(
                    instance, Task.DEMOTE, clone, Task.DEMOTED, OrderingFlags.THEN_IN_GRAPH);
            if (clone.ordered && previous != null) {
                orderings.tasks(
                        instance, Task.DEMOTE, previous, Task.DEMOTE, OrderingFlags.ORDERED);
            }
            previous = instance;
        }
    }
}
