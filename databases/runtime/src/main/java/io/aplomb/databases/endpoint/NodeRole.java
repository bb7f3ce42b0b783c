package io.aplomb.databases.endpoint;

import io.aplomb.api.route.Route;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.model.ReplicaSet;
import org.jspecify.annotations.Nullable;

/**
 * The role of the local server, as far as external load balancers may rely on it. Immutable.
 *
 * @param running whether the server answers queries, in whatever role
 * @param voter whether commits may wait for it
 * @param lagBytes the amount of the primary's log that a replica has not applied; -1 if unknown
 */
public record NodeRole(Kind kind, boolean running, boolean voter, long lagBytes) {
    /** The connections that the server may get. */
    public enum Kind {
        PRIMARY,
        REPLICA,
        NONE
    }

    /**
     * Derives the role. The committed state and the server must agree on it, and the node must have
     * its lease, without which the state may be outdated.
     */
    public static NodeRole of(
            ReplicaSet set, String node, boolean leased, Observation observed, long lagBytes) {
        Route.Role routed = leased ? set.roles().get(node) : null;
        boolean voter = set.isVoter(node);
        return switch (observed) {
            case Observation.Stopped _ -> new NodeRole(Kind.NONE, false, voter, -1);
            // A busy server keeps its role, as it does in the cluster's own routes.
            case Observation.Unavailable _ -> new NodeRole(kind(routed), false, voter, -1);
            case Observation.Primary _ ->
                    new NodeRole(
                            routed == Route.Role.PROMOTED ? Kind.PRIMARY : Kind.NONE,
                            true,
                            voter,
                            0);
            case Observation.Replica _ ->
                    new NodeRole(
                            routed == Route.Role.UNPROMOTED ? Kind.REPLICA : Kind.NONE,
                            true,
                            voter,
                            lagBytes);
        };
    }

    private static Kind kind(Route.@Nullable Role routed) {
        if (routed == null) {
            return Kind.NONE;
        }
        return routed == Route.Role.PROMOTED ? Kind.PRIMARY : Kind.REPLICA;
    }
}
