package io.aplomb.api.platform;

import java.util.List;

/**
 * The cluster: its nodes, and what runs on them.
 *
 * @param quorum whether a majority is there
 * @param trouble why there is none, or what else keeps the cluster from acting; empty for nothing
 * @param leader who decides now; empty for nobody
 * @param fencing whether nodes that are lost can be fenced
 */
public record ClusterPart(
        boolean quorum,
        String trouble,
        String leader,
        boolean fencing,
        List<NodePart> nodes,
        List<ResourcePart> resources) {

    /** Keeps copies. */
    public ClusterPart {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
    }

    /**
     * A node.
     *
     * @param witness whether it votes and runs nothing
     */
    public record NodePart(String name, NodeState state, boolean witness, List<LinkPart> links) {
        /** Keeps a copy. */
        public NodePart {
            links = List.copyOf(links);
        }
    }

    /** How a node stands. */
    public enum NodeState {
        /** It runs resources. */
        ONLINE,
        /** It comes, and runs nothing yet. */
        PENDING,
        /** A person keeps resources off it. */
        STANDBY,
        /** What runs there is left alone. */
        MAINTENANCE,
        /** It has left, or is known to be off. */
        OFFLINE,
        /** Nobody knows whether it still runs something; it will be fenced. */
        UNCLEAN
    }

    /**
     * A link to another node, seen from this end.
     *
     * @param network its number, from 0
     * @param roundTripUs in microseconds; -1 before the first was measured
     */
    public record LinkPart(String to, int network, boolean up, long roundTripUs) {}

    /**
     * A resource, or one instance of a clone.
     *
     * @param agent {@code ocf:heartbeat:IPaddr2}
     * @param group or clone that it is part of; empty for none
     * @param role {@code Started}, {@code Stopped}, {@code Promoted}, {@code Unpromoted}, {@code
     *     Starting} and so on, as {@code pcs status} says it
     * @param nodes where it runs
     * @param managed whether the cluster starts and stops it
     * @param trouble what failed last, or why it does not run; empty for nothing
     */
    public record ResourcePart(
            String id,
            String agent,
            String group,
            String role,
            List<String> nodes,
            boolean managed,
            String trouble) {
        /** Keeps a copy. */
        public ResourcePart {
            nodes = List.copyOf(nodes);
        }
    }
}
