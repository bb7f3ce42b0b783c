package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;

/** Records where resources are active, and applies the {@code multiple-active} policy. */
final class ActiveLocations {
    private final Cluster cluster;

    ActiveLocations(Cluster cluster) {
        this.cluster = cluster;
    }

    void add(Resource resource, Node node, boolean failed) {
        if (resource.runningOn.contains(node)) {
            return;
        }
        resource.runningOn.add(node);
        if (resource instanceof Primitive primitive) {
            node.running.add(primitive);
            addPriority(primitive, node, failed);
            if (node.maintenance) {
                resource.managed = false;
                resource.maintenance = true;
            }
        }
        if (!resource.managed) {
            cluster.prefer(resource, node, Scores.INFINITY);
            for (Resource p = resource.parent; p != null && node.online; p = p.parent) {
                // Only the member is pinned to the node, not its parents.
                p.runningOn.add(node);
            }
            return;
        }
        if (resource instanceof Primitive primitive && activeCount(primitive) > 1) {
            applyMultipleActive(primitive);
        }
        if (resource.parent != null) {
            add(resource.parent, node, false);
        }
    }

    /**
     * Returns the number of nodes on which it is active. Lost nodes count only if it requires
     * fencing.
     */
    static int activeCount(Primitive resource) {
        int count = 0;
        for (Node node : resource.runningOn) {
            if (resource.needsFencing || (node.online && !node.unclean)) {
                count++;
            }
        }
        return count;
    }

    private void applyMultipleActive(Primitive resource) {
        switch (resource.multipleActive) {
            case STOP_ONLY -> {
                resource.allowed.clear();
                for (Node node : cluster.nodes) {
                    resource.allowed.put(node, new Candidate(node, -Scores.INFINITY));
                }
            }
            case BLOCK -> {
                block(resource);
                if (resource.parent instanceof Group group
                        && group.multipleActive == Resource.MultipleActive.BLOCK) {
                    group.members.forEach(ActiveLocations::block);
                }
            }
            case STOP_START, STOP_UNEXPECTED -> {}
        }
    }

    private static void block(Resource resource) {
        resource.managed = false;
        resource.blocked = true;
    }

    private void addPriority(Primitive resource, Node node, boolean failed) {
        if (resource.priority == 0 || failed) {
            return;
        }
        // Add one for the promoted role, so that it outweighs the other instances.
        int weight = resource.role == Role.PROMOTED ? resource.priority + 1 : resource.priority;
        node.priority = Scores.add(node.priority, weight);
    }
}
