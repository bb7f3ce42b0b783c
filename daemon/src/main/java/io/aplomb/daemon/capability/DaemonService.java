package io.aplomb.daemon.capability;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.cluster.agent.Preparation;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.join.ForeignMachines;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import io.aplomb.sites.node.SitePlatform;
import io.aplomb.sites.node.Sites;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a capability that runs in the daemon. {@link Capabilities} lists the implementations.
 * Each overrides only what it needs, and is thread-safe.
 *
 * <p>The daemon first collects the agents, handlers, streams and commands, and opens its sockets.
 * It then calls {@link #start}; {@link #nodeStarted} and {@link #caughtUp} whenever its node
 * starts; and finally {@link #stopping} and {@link #close}.
 */
public interface DaemonService extends AutoCloseable {
    /** Returns the resource agents that run inside the daemon. */
    default List<ResourceAgent> agents() {
        return List.of();
    }

    /**
     * Adds the handlers of its requests, without blocking. Root, the daemon's user and every member
     * of the cluster may call them, also while no node is running. Outside a cluster, every known
     * host may.
     */
    default void addHandlers(Operations operations, DaemonContext daemon) {}

    /** Returns the services for byte streams, by the name of the operation that opens them. */
    default Map<String, MachineStreams.Service> streams() {
        return Map.of();
    }

    /**
     * Returns the platform that follows the ticket of two sites. At most one capability has one.
     */
    default Optional<SitePlatform> sitePlatform(Sites sites) {
        return Optional.empty();
    }

    /**
     * Returns the work that precedes the operations of resources. At most one capability has any.
     */
    default Optional<Preparation> preparation() {
        return Optional.empty();
    }

    /** Returns the policy for machines that are not members. At most one capability has one. */
    default Optional<ForeignMachines> foreignMachines() {
        return Optional.empty();
    }

    /**
     * Adds the handlers that only root and the daemon's user may call, on this machine's admin
     * socket. They can be {@linkplain Operations#onInteractive interactive}.
     *
     * @param programs those that {@link #addCommands} receives
     */
    default void addAdminHandlers(
            Operations admin, ClusterPrograms programs, DaemonContext daemon) {}

    /** Returns the daemon's programs with this capability's commands. */
    default ClusterPrograms addCommands(ClusterPrograms programs, DaemonContext daemon) {
        return programs;
    }

    /** Returns the overview with the status that every node can read from the replicated state. */
    default ClusterOverview addClusterStatus(ClusterOverview overview, ClusterNode node) {
        return overview;
    }

    /**
     * Returns the status with what only this machine knows.
     *
     * @param local reaches the handlers of this machine only
     */
    default LocalStatus addLocalStatus(LocalStatus status, ClusterNode node, Transport local) {
        return status;
    }

    /**
     * Returns the checks that {@code aplomb doctor FILE} applies. The command runs outside the
     * daemon, and calls no other method. It asks only the capabilities above the daemon, which the
     * doctor cannot import.
     */
    default List<FileCheck> fileChecks() {
        return List.of();
    }

    /** Returns its lasting problems on this machine, for {@code aplomb status}. Must not block. */
    default List<String> problems() {
        return List.of();
    }

    /**
     * Prepares the machine before the daemon listens on any port.
     *
     * @param state the state directory
     */
    default void prepare(Path state) {}

    /** Starts the work that needs no node. Called once, before the first node starts. */
    default void start(DaemonContext daemon) {}

    /** Follows a node that has just started, in place of any earlier one. Its state may be old. */
    default void nodeStarted(ClusterNode node, DaemonContext daemon) {}

    /** Called once for a node, when its state has caught up with the cluster. Must not block. */
    default void caughtUp(ClusterNode node) {}

    /**
     * Ends the work that must not see the resources stop. It may also be called after {@link
     * #close}.
     */
    default void stopping() {}

    /**
     * Ends the threads, and leaves the servers, mounts and devices as they are. It may be called
     * twice.
     */
    @Override
    default void close() {}
}
