package io.aplomb.api.platform;

import java.util.List;
import java.util.Optional;

/**
 * An operator action on a node, resource, server, virtual IP or monitored service. The target
 * determines which process executes it.
 */
public sealed interface Action {

    /** An action on a cluster node. */
    record OfNode(String node, NodeVerb verb) implements Action {}

    /** An action on a cluster resource. */
    record OfResource(String resource, ResourceVerb verb, Optional<String> toNode)
            implements Action {}

    /**
     * An action on a load balancer's server.
     *
     * @param machine the load balancer's machine; empty for all machines that have this server
     */
    record OfServer(Optional<String> machine, String backend, String server, ServerVerb verb)
            implements Action {}

    /** Sets a server's weight (0 to 256) until the load balancer restarts. */
    record Weight(Optional<String> machine, String backend, String server, int weight)
            implements Action {}

    /** Changes the servers or backends of load balancers until their next reload. */
    record Membership(
            Optional<String> machine, String backend, MembershipVerb verb, List<String> arguments)
            implements Action {
        public Membership {
            arguments = List.copyOf(arguments);
        }
    }

    /** Makes a machine's load balancer order the certificates that lack a name or have failed. */
    record OrderCertificates(String machine) implements Action {}

    /** Makes the current owner of a virtual IP hand it over to the next machine. */
    record HandOver(String virtualIp) implements Action {}

    /** An action on a monitored service. */
    record OfMonitor(String group, String service, MonitorVerb verb) implements Action {}

    /** Operations on a node. */
    enum NodeVerb {
        /** Moves all resources off the node. */
        STANDBY,
        /** Allows resources on the node again. */
        UNSTANDBY,
        /** Stops managing the resources on the node, leaving them as they are. */
        MAINTENANCE,
        /** Resumes managing the resources on the node. */
        UNMAINTENANCE,
        /** Starts the cluster services on the node. */
        START,
        /** Makes the node leave the cluster gracefully. */
        STOP,
        /** Power-cycles the node. */
        FENCE
    }

    /** Operations on a resource. */
    enum ResourceVerb {
        /**
         * Moves the resource to the named node, or off its current node, and keeps it from moving
         * back.
         */
        MOVE,
        /** Removes the constraint left by a move. */
        CLEAR,
        /** Clears the failure history and retries the resource. */
        CLEANUP,
        /** Allows the resource to run. */
        ENABLE,
        /** Stops the resource. */
        DISABLE,
        /** Stops the resource, then starts it on the same node. */
        RESTART,
        /** Makes the named replica of a database its primary. */
        SWITCHOVER
    }

    /** Operations on a server. */
    enum ServerVerb {
        /** Returns the server to load balancing. */
        READY,
        /** Sends the server no new clients; existing ones stay. */
        DRAIN,
        /** Sends the server no traffic and suspends its health checks. */
        MAINTENANCE
    }

    /** Operations that add, publish and remove servers and backends. */
    enum MembershipVerb {
        /**
         * Adds a server, with traffic and checks enabled at once. Arguments: name, address,
         * parameters.
         */
        ADD_SERVER,
        /** Deletes a server. Argument: its name. */
        DELETE_SERVER,
        /** Adds a backend. Argument: the name of a {@code defaults} section. */
        ADD_BACKEND,
        /** Lets frontends select the backend. */
        PUBLISH,
        /** Makes frontends skip the backend. */
        UNPUBLISH,
        /** Deletes the backend. */
        DELETE_BACKEND
    }

    /** Operations on a monitored service. */
    enum MonitorVerb {
        /** Resumes monitoring. */
        ENABLE,
        /** Suspends monitoring and alerts. */
        DISABLE,
        /** Acknowledges the failure, which suppresses alerts until the service is up again. */
        ACKNOWLEDGE,
        /** Runs the monitor now. */
        TEST
    }
}
