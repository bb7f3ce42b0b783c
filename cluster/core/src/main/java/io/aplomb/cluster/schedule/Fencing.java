package io.aplomb.cluster.schedule;

import org.jspecify.annotations.Nullable;

/** Creates fencing actions. */
final class Fencing {
    private final Cluster cluster;
    private final ActionFactory actions;

    Fencing(Cluster cluster) {
        this.cluster = cluster;
        this.actions = new ActionFactory(cluster);
    }

    /** Marks a node as unclean, so that it is fenced if possible. */
    void markUnclean(Node node, String reason, boolean delayed) {
        if (node.unclean) {
            return;
        }
        node.unclean = true;
        request(node, null, true, reason, delayed);
    }

    /**
     * Returns the action that fences a node with the given operation, or with the configured one if
     * that is null.
     */
    Action request(
            Node node,
            @Nullable String operation,
            boolean optional,
            @Nullable String reason,
            boolean delayed) {
        String wanted = operation == null ? cluster.settings.fencingAction() : operation;
        String key = "stonith-" + node.name + '-' + wanted;
        Action action = cluster.clusterActions.get(key);
        if (action == null) {
            action = actions.ofCluster(key, Task.FENCE, node);
            action.optional = true;
            action.meta.put("on_node", node.name);
            action.meta.put("on_node_uuid", node.id);
            action.meta.put("stonith_action", wanted);
        }
        if (delayed && cluster.settings.priorityFencingDelayMs() > 0) {
            action.meta.put(
                    "priority-fencing-delay",
                    Long.toString(cluster.settings.priorityFencingDelayMs() / 1000));
        }
        if (!optional && cluster.canFence(node)) {
            action.optional = false;
        }
        if (action.reason == null) {
            action.reason = reason;
        }
        return action;
    }
}
