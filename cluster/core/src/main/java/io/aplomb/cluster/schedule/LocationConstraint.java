package io.aplomb.cluster.schedule;

import java.util.Map;

/**
 * A resource's scores for nodes, from a location constraint or from node health.
 *
 * @param role the role that it applies to; UNKNOWN for any
 */
record LocationConstraint(
        String id,
        Resource resource,
        Role role,
        Candidate.Discovery discovery,
        Map<Node, Integer> scores) {

    /** Returns whether it comes from a node health strategy rather than a configured constraint. */
    boolean fromHealth() {
        return switch (id) {
            case "migrate-on-red", "only-green", "progressive", "custom" -> true;
            default -> false;
        };
    }
}
