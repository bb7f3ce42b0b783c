package io.aplomb.api.route;

import io.aplomb.base.Check;

/**
 * The place where one instance of a cluster resource serves. Immutable.
 *
 * <p>Routes are delivered as a list that covers all resources. A resource has one route for each
 * serving instance, or a single route with the role {@link Role#STOPPED}. All routes of a resource
 * have the same epoch. A receiver must ignore the routes of a resource if it has seen a higher
 * epoch for it. A resource that is absent from the list is not configured.
 *
 * @param resource the id of a primitive, group or clone
 * @param address the node's IP address on the cluster's first network; empty if stopped
 * @param epoch a positive number that rises in every commit that changes the resource's routes
 */
public record Route(String resource, Role role, String address, long epoch) {
    /** The role in which an instance serves. */
    public enum Role {
        /** A running instance of a resource that is not promotable. */
        STARTED,
        /** The primary instance of a promotable clone. */
        PROMOTED,
        /** A replica of a promotable clone. */
        UNPROMOTED,
        /** No instance serves. */
        STOPPED
    }

    /** Checks that exactly the serving instances have an address. */
    public Route {
        Check.argument(
                address.isEmpty() == (role == Role.STOPPED),
                "a route has an address unless its resource is stopped");
    }
}
