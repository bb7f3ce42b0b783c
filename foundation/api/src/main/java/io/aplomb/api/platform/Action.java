package io.aplomb.api.platform;

import java.util.List;
import java.util.Optional;

/** What a person wants done. Each one says what it is about; who carries it out follows from it. */
public sealed interface Action {

    /** Something about a node of the cluster. */
    record OfNode(String node, NodeVerb verb) implements Action {}

    /** Something about a resource of the cluster. */
    record OfResource(String resource, ResourceVerb verb, Optional<String> toNode)
            implements Action {}

    /**
     * Something about a server of a load balancer.
     *
     * @param machine of the load balancer; empty for all machines that have this server
     */
    record OfServer(Optional<String> machine, String backend, String server, ServerVerb verb)
            implements Action {}

    /** Another weight for a server, 0 to 256, until the load balancer starts again. */
    record Weight(Optional<String> machine, String backend, String server, int weight)
            implements Action {}

    /** Changes which servers and backends load balancers have, until their next reload. */
    record Membership(
            Optional<String> machine, String backend, MembershipVerb verb, List<String> arguments)
            implements Action {
        public Membership {
            arguments = List.copyOf(arguments);
        }
    }

    /** The machine that has this virtual address hands it to the next one. */
    record HandOver(String virtualIp) implements Action {}

    /** Something about a monitored service. */
    record OfMonitor(String group, String service, MonitorVerb verb) implements Action {}

    /** For nodes. */
    enum NodeVerb {
        /** Resources go elsewhere. */
        STANDBY,
        /** Resources may come back. */
        UNSTANDBY,
        /** What runs there is left alone. */
        MAINTENANCE,
        /** It is looked after again. */
        UNMAINTENANCE,
        /** Starts the node's part of the cluster. */
        START,
        /** It leaves the cluster in order. */
        STOP,
        /** Cuts its power and gives it back. */
        FENCE
    }

    /** For resources. */
    enum ResourceVerb {
        /** It goes to the node named, or away from where it is, and stays away. */
        MOVE,
        /** It may run again where it was moved away from. */
        CLEAR,
        /** Past failures are forgotten, and it is tried again. */
        CLEANUP,
        /** It is to run. */
        ENABLE,
        /** It is to be stopped. */
        DISABLE,
        /** Stopped, then started where it was. */
        RESTART
    }

    /** For servers. */
    enum ServerVerb {
        /** Takes part again. */
        READY,
        /** Gets nobody new; those who are there stay. */
        DRAIN,
        /** Gets nobody, and is not checked. */
        MAINTENANCE
    }

    /** For what comes and goes in a load balancer. */
    enum MembershipVerb {
        /** Arguments: name, address, parameters. It takes part at once, with its checks. */
        ADD_SERVER,
        /** Argument: its name. */
        DELETE_SERVER,
        /** Argument: the name of a {@code defaults} section. */
        ADD_BACKEND,
        /** Frontends may choose the backend. */
        PUBLISH,
        /** Frontends pass over it. */
        UNPUBLISH,
        /** It is gone. */
        DELETE_BACKEND
    }

    /** For monitored services. */
    enum MonitorVerb {
        /** Asked again. */
        ENABLE,
        /** Asked no more, and tells nobody. */
        DISABLE,
        /** Somebody looks after it: alerts end until it is up again. */
        ACKNOWLEDGE,
        /** Asked now. */
        TEST
    }
}
