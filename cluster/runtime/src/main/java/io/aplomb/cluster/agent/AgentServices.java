package io.aplomb.cluster.agent;

import io.aplomb.api.route.Route;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cluster queries and updates that agents make through {@code crm_attribute}, {@code
 * attrd_updater}, {@code crm_node} and {@code crm_resource}.
 *
 * <p>Thread-safe. Calls may block on the cluster, but only for seconds, because an agent is
 * waiting.
 */
public interface AgentServices {

    /** Storage class of a node attribute. */
    enum Store {
        /** Kept until the node leaves the cluster ({@code --lifetime reboot}). */
        TRANSIENT,
        /** Stored in the configuration ({@code --lifetime forever}). */
        PERMANENT,
        /** Stored in the configuration as a capacity ({@code --utilization}). */
        UTILIZATION
    }

    /**
     * A cluster node.
     *
     * @param member whether the node is currently a member
     */
    record Node(String name, long id, boolean member) {}

    /**
     * A node on which a resource is active.
     *
     * @param promoted whether the resource has the promoted role there
     */
    record Location(String node, boolean promoted) {}

    /** Thrown when the cluster is unavailable or rejects the request. */
    final class RequestFailedException extends Exception {
        private static final long serialVersionUID = 1L;

        /** Creates an exception with a human-readable message. */
        public RequestFailedException(String message) {
            super(message);
        }
    }

    /** Returns the name of this node. */
    String self();

    /** Returns all nodes known to the cluster. */
    List<Node> nodes() throws RequestFailedException;

    /** Returns whether this node is in the partition that has quorum. */
    boolean hasQuorum();

    /** Returns whether this node's lease is valid. Does not block. */
    boolean holdsLease();

    /** Returns a node attribute. */
    Optional<String> attribute(String node, String name, Store store) throws RequestFailedException;

    /**
     * Sets a node attribute.
     *
     * @param value the new value, or null to remove the attribute
     * @param dampening how long to wait for further changes, such as {@code 5s}, or null to keep
     *     the current setting
     */
    void attribute(
            String node,
            String name,
            @Nullable String value,
            Store store,
            @Nullable String dampening)
            throws RequestFailedException;

    /** Returns a cluster option. */
    Optional<String> option(String name) throws RequestFailedException;

    /**
     * Sets a cluster option.
     *
     * @param set the ID of the property set, or null for the default set
     * @param value the new value, or null to remove the option
     */
    void option(@Nullable String set, String name, @Nullable String value)
            throws RequestFailedException;

    /** Returns the nodes on which a resource is active. */
    List<Location> locations(String resource) throws RequestFailedException;

    /** Returns the configured value of a resource parameter. */
    Optional<String> parameter(String resource, String name) throws RequestFailedException;

    /** Returns the routes of all resources, as last applied on this node. */
    List<Route> routes();
}
