package io.aplomb.cluster.pcs;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request to the cluster or its machines that cannot be expressed as a CIB change. The syntax has
 * been validated, but node names have not, because the cluster may not exist yet. Immutable.
 */
public sealed interface ClusterRequest {

    /**
     * A machine.
     *
     * @param name the node name
     * @param addresses one per network, in order; empty if the name is the address
     */
    record Host(String name, List<String> addresses) {
        /** Makes an unmodifiable copy. */
        public Host {
            addresses = List.copyOf(addresses);
        }
    }

    /** The target nodes: all, the named ones, or the local node if none is named. */
    record Scope(boolean all, List<String> nodes) {
        /** Makes an unmodifiable copy. */
        public Scope {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * {@code cluster setup}: creates a cluster from these machines.
     *
     * @param start whether to start it immediately
     * @param enable whether to start it at boot
     * @param waitSeconds how long to wait for the start; 0 for no limit, empty for no wait
     * @param force whether to proceed if a machine already belongs to a cluster
     * @param timing the timing profile, or an empty string for the default
     * @param witness the host that only votes, or an empty string for none
     */
    record Setup(
            String cluster,
            List<Host> hosts,
            boolean start,
            boolean enable,
            Optional<Long> waitSeconds,
            boolean force,
            String timing,
            String witness)
            implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public Setup {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * {@code host auth}, {@code cluster auth}: authenticates machines to each other.
     *
     * @param user empty if not specified
     * @param password empty if not specified
     * @param tokenFile the path of a token file; empty if not specified
     */
    record Authenticate(List<Host> hosts, String user, String password, String tokenFile)
            implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public Authenticate {
            hosts = List.copyOf(hosts);
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "Authenticate[hosts=" + hosts + ", user=" + user + "]";
        }
    }

    /**
     * {@code host deauth}: removes the credentials for the named machines, or for all if none is
     * named.
     */
    record Deauthenticate(List<String> hosts) implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public Deauthenticate {
            hosts = List.copyOf(hosts);
        }
    }

    /** A node lifecycle action. */
    enum Action {
        /** Starts the node. */
        START,
        /** Moves the node's resources away, then stops it. */
        STOP,
        /** Makes the node start at boot. */
        ENABLE,
        /** Stops the node from starting at boot. */
        DISABLE,
        /** Kills the node's processes immediately. */
        KILL,
        /** Stops the node and deletes its cluster data. */
        DESTROY
    }

    /**
     * {@code cluster start|stop|enable|disable|kill|destroy}.
     *
     * @param waitSeconds as in {@link Setup}
     * @param force whether to proceed even if quorum would be lost
     */
    record Nodes(Action action, Scope scope, Optional<Long> waitSeconds, boolean force)
            implements ClusterRequest {}

    /** {@code cluster node add}. */
    record AddNode(Host host, boolean start, boolean enable, Optional<Long> waitSeconds)
            implements ClusterRequest {}

    /**
     * {@code cluster node remove}.
     *
     * @param skipOffline whether to proceed if a node is unreachable
     * @param force whether to proceed even if quorum would be lost
     */
    record RemoveNodes(List<String> nodes, boolean skipOffline, boolean force)
            implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public RemoveNodes {
            nodes = List.copyOf(nodes);
        }
    }

    /** {@code cluster node clear}: deletes all information about a removed node. */
    record ClearNode(String node, boolean force) implements ClusterRequest {}

    /**
     * {@code cluster link add}: adds a network.
     *
     * @param addresses each node's address in it, by node name
     */
    record AddLink(Map<String, String> addresses) implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public AddLink {
            addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
        }
    }

    /**
     * {@code cluster link update}: changes addresses in a network.
     *
     * @param link the network number
     * @param addresses the new addresses, by node name
     */
    record UpdateLink(int link, Map<String, String> addresses) implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public UpdateLink {
            addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
        }
    }

    /** {@code cluster link remove}: removes networks by number. */
    record RemoveLinks(List<Integer> links) implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public RemoveLinks {
            links = List.copyOf(links);
        }
    }

    /**
     * {@code cluster sync}, {@code cluster reload}: makes every node apply the replicated
     * configuration.
     */
    record Sync() implements ClusterRequest {}

    /** The subject of a {@code status} command. */
    enum Subject {
        /** Everything: {@code status}. */
        ALL,
        /** Members and leader: {@code cluster status}, {@code status cluster}. */
        CLUSTER,
        /** {@code status resources}, {@code resource status}. */
        RESOURCES,
        /** {@code stonith status}. */
        FENCING,
        /** {@code status nodes}. */
        NODES,
        /** {@code status nodes corosync}. */
        NODES_MEMBERSHIP,
        /** {@code status nodes both}. */
        NODES_BOTH,
        /** {@code status nodes config}. */
        NODES_CONFIGURED,
        /** {@code status corosync}. */
        MEMBERSHIP,
        /** {@code status quorum}, {@code quorum status}. */
        QUORUM,
        /** {@code status pcsd}, {@code pcsd status}. */
        DAEMONS,
        /** {@code status xml}. */
        XML,
        /** {@code cluster config}: name, nodes, addresses. */
        SETUP
    }

    /**
     * Prints a status.
     *
     * @param names the items to show; empty for all
     * @param full whether to include all details
     * @param hideInactive whether to omit inactive resources
     * @param format {@code text} or {@code json}
     */
    record Show(
            Subject subject, List<String> names, boolean full, boolean hideInactive, String format)
            implements ClusterRequest {
        /** Makes an unmodifiable copy. */
        public Show {
            names = List.copyOf(names);
        }
    }

    /**
     * {@code stonith fence}.
     *
     * @param off whether to power the node off instead of rebooting it
     */
    record Fence(String node, boolean off) implements ClusterRequest {}

    /**
     * {@code stonith confirm}: an operator confirms that a node is off. Prints {@code Node: NAME
     * confirmed fenced}.
     */
    record ConfirmOff(String node) implements ClusterRequest {}

    /** An action on the fencing history. */
    enum HistoryAction {
        /** Prints it. */
        SHOW,
        /** Clears it. */
        CLEANUP,
        /** Synchronizes it from all nodes. */
        UPDATE
    }

    /** {@code stonith history}, for all nodes if none is named. */
    record FencingHistory(HistoryAction action, String node, boolean json)
            implements ClusterRequest {}

    /** {@code quorum expected-votes}. */
    record ExpectVotes(int votes) implements ClusterRequest {}

    /**
     * {@code quorum unblock}: continues without the nodes that an operator has confirmed as off.
     */
    record Unblock(boolean force) implements ClusterRequest {}

    /** {@code quorum witness add}: adds a voter that runs no resources. */
    record AddWitness(Host host, boolean enable) implements ClusterRequest {}

    /**
     * {@code quorum witness remove}: removes the named witness, or the only one if none is named.
     */
    record RemoveWitness(String name) implements ClusterRequest {}

    /**
     * {@code cluster cib FILE}, {@code config backup FILE}: writes text to a file on the caller's
     * side.
     *
     * @param file relative to the caller's working directory; empty for standard output
     */
    record WriteFile(String file, String text) implements ClusterRequest {}

    /**
     * {@code cluster cib-push}: reads a file on the caller's side, applies it with {@link
     * CibPush#apply}, stores the result and prints {@code CIB updated}.
     *
     * @param file the file with the new CIB
     * @param scope the section to push; empty for all
     * @param original the file from which the new CIB was derived, to apply only the differences;
     *     empty for none
     * @param waitSeconds as in {@link Setup}
     */
    record PushCib(String file, String scope, String original, Optional<Long> waitSeconds)
            implements ClusterRequest {}

    /** {@code config restore}: restores the CIB from a backup. */
    record RestoreConfiguration(String file) implements ClusterRequest {}

    /** An action on the configuration history. */
    enum CheckpointAction {
        /** Lists the checkpoints. */
        LIST,
        /** Prints a checkpoint in the format of {@code config}. */
        VIEW,
        /** Makes a checkpoint the current configuration. */
        RESTORE,
        /** Prints the differences between two checkpoints. */
        DIFF
    }

    /**
     * {@code config checkpoint}.
     *
     * @param first a checkpoint number, or {@code live} for the current configuration; empty for a
     *     list
     * @param second the second checkpoint of a diff; otherwise empty
     */
    record Checkpoint(CheckpointAction action, String first, String second)
            implements ClusterRequest {}
}
