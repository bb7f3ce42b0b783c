package io.aplomb.cluster.schedule;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Queries on clone instances. */
final class Instances {
    private Instances() {}

    /** Returns a resource's current or next node, or null if it has none or several. */
    static @Nullable Node singleNode(Resource resource, boolean now) {
        Set<Node> nodes = now ? resource.nodesNow() : resource.nodesNext();
        return nodes.size() == 1 ? nodes.iterator().next() : null;
    }

    static boolean anyBlocked(Resource resource) {
        boolean[] blocked = {resource.blocked};
        resource.eachPrimitive(primitive -> blocked[0] |= primitive.blocked);
        return blocked[0];
    }

    /**
     * Returns the clone instance on the resource's node or, if the resource has no single node, on
     * one of its allowed nodes.
     */
    static @Nullable Resource compatible(
            Cluster cluster, Resource of, CloneSet clone, Role role, boolean now) {
        Node node = singleNode(of, now);
        if (node != null) {
            return compatibleOn(clone, node, role, now);
        }
        for (Candidate candidate : NodeOrder.sorted(cluster, of.allowed.values(), null)) {
            Resource found = compatibleOn(clone, candidate.node, role, now);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static @Nullable Resource compatibleOn(
            CloneSet clone, Node node, Role role, boolean now) {
        for (Resource instance : clone.instances) {
            boolean wanted =
                    role == Role.UNKNOWN
                            || role == (now ? instance.roleNow() : instance.roleNext());
            if (wanted && !anyBlocked(instance) && singleNode(instance, now) == node) {
                return instance;
            }
        }
        return null;
    }

    static int number(Resource instance) {
        int colon = instance.id.lastIndexOf(':');
        return colon < 0 ? 0 : Settings.number(instance.id.substring(colon + 1), 0);
    }

    static @Nullable Candidate topLevelCandidate(Resource instance, @Nullable Node node) {
        return node == null ? null : instance.top().allowed.get(node);
    }
}
