package io.aplomb.daemon;

import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.join.HostRequestHandler;
import io.aplomb.cluster.join.HostServer;
import io.aplomb.cluster.join.JoinTokens;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ClusterNodeFactory;
import io.aplomb.cluster.node.SavedConfiguration;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.daemon.cache.Peers;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.daemon.command.ClusterMachines;
import io.aplomb.daemon.command.EventsCommand;
import io.aplomb.daemon.command.JoinCommand;
import io.aplomb.daemon.command.MachineCommands;
import io.aplomb.daemon.command.RotateCommand;
import io.aplomb.daemon.config.ClusterDocuments;
import io.aplomb.daemon.machine.DaemonSettings;
import io.aplomb.daemon.machine.LocalMachine;
import io.aplomb.daemon.machine.NodeLifecycle;
import io.aplomb.daemon.machine.RemoteMachineClient;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.rpc.LocalNodeClient;
import io.aplomb.daemon.rpc.NodeRpcRouter;
import io.aplomb.daemon.rpc.PooledTransport;
import io.aplomb.daemon.status.StatusCommand;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Caller;
import io.aplomb.host.rpc.Operations;
import io.aplomb.linux.SystemError;
import io.aplomb.linux.TcpTable;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The cluster daemon of one state directory, which owns the node, the admin socket and the
 * enrolment server.
 */
final class ClusterDaemon implements AutoCloseable {
    /**
     * Time allowed for resources to stop or move on shutdown. After that, they are stopped locally.
     */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(150);

    private final NodeLifecycle lifecycle;
    private final SavedConfiguration saved;
    private final InstantSource clock;
    private final ClusterPrograms programs;
    private final NodeRpcRouter platform;
    private final Map<String, String> environment;
    private final ClusterDocuments documents;
    private final List<DaemonService> capabilities;
    private final DaemonContext context;

    private final HostServer enrolment;
    private final AdminServer server;

    /**
     * The parts of the machine that the daemon serves besides its node.
     *
     * @param services the handlers of the daemon's own requests, to which the others are added
     */
    record Extensions(Operations services, List<DaemonService> capabilities) {}

    private ClusterDaemon(
            DaemonSettings settings,
            ClusterNodeFactory nodes,
            AgentCatalog agents,
            Extensions extensions,
            InstantSource clock)
            throws IOException {
        StateDirectory state = settings.state();
        this.capabilities = extensions.capabilities();
        this.clock = clock;
        this.lifecycle = new NodeLifecycle(state, nodes);
        Operations services = extensions.services();
        this.saved = new SavedConfiguration(state.path());

        JoinTokens tokens =
                new JoinTokens(state.path(), settings.provisioned(), settings.environment(), clock);
        LocalMachine machine = new LocalMachine(settings, lifecycle);
        RemoteMachineClient others = new RemoteMachineClient(settings.name(), state.path(), tokens);
        this.platform =
                new NodeRpcRouter(
                        settings, lifecycle, others, services, capabilities, this::execute, clock);
        MachineCommands commands = machineCommands(settings, nodes, tokens, machine, others);
        ClusterMachines machines =
                new ClusterMachines(machine, others, state, lifecycle, commands, clock);
        this.documents =
                new ClusterDocuments(
                        settings.name(), state, settings.environment(), lifecycle::node);
        documents.addHandlers(services);
        this.context =
                new DaemonContext(
                        state.path(),
                        lifecycle::node,
                        platform,
                        new PooledTransport(settings.name(), platform, platform),
                        platform,
                        documents,
                        others::authenticatedForeign,
                        platform::snapshot,
                        caller -> toolCall(caller, List.of()));
        Operations admin = platform.adminOperations();
        StatusCommand.addHandler(admin, context.snapshots());
        ClusterPrograms all = ClusterPrograms.of(machines, agents, clock);
        for (DaemonService each : capabilities) {
            each.addHandlers(services, context);
            each.addAdminHandlers(admin, all, context);
            all = each.addCommands(all, context);
        }
        this.programs = all;
        this.environment = settings.environment();
        // Started first, so that other machines can reach this one by the time the admin socket
        // exists.
        this.enrolment =
                enrolment(
                        settings,
                        tokens,
                        new RemoteRequestHandler(
                                machine, machines.membershipChanges(), platform, capabilities));
        try {
            this.server = AdminServer.open(state.socket(), this::execute, admin);
        } catch (IOException refused) {
            enrolment.close();
            throw refused;
        }
    }

    private MachineCommands machineCommands(
            DaemonSettings settings,
            ClusterNodeFactory nodes,
            JoinTokens tokens,
            LocalMachine machine,
            RemoteMachineClient others) {
        return new MachineCommands(
                settings.state(),
                lifecycle,
                nodes,
                tokens,
                Map.of(
                        "cluster join",
                        new JoinCommand(machine, others, lifecycle),
                        "cluster rotate",
                        new RotateCommand(
                                machine, others, platform, settings.state().path(), clock),
                        "cluster events",
                        new EventsCommand(settings.environment(), others, lifecycle)));
    }

    private static HostServer enrolment(
            DaemonSettings settings, JoinTokens tokens, HostRequestHandler handler)
            throws IOException {
        try {
            return HostServer.start(
                    settings.name(), settings.state().path(), settings.listen(), tokens, handler);
        } catch (BindException taken) {
            int port = settings.listen().getPort();
            throw new IOException(
                    "cannot listen on port %d for other machines: %s%s"
                            .formatted(
                                    port,
                                    SystemError.reason(taken),
                                    TcpTable.describeListener(port)),
                    taken);
        }
    }

    /**
     * Opens the sockets and starts the node if it is enabled, or if an earlier daemon has left it
     * in the cluster.
     *
     * @throws IOException if another daemon is running on the directory or the directory is
     *     unusable; the message is suitable for the operator
     */
    public static ClusterDaemon start(
            DaemonSettings settings,
            ClusterNodeFactory nodes,
            AgentCatalog agents,
            Extensions extensions,
            InstantSource clock)
            throws IOException {
        StateDirectory state = settings.state();
        if (!Files.exists(state.path())) {
            Files.createDirectories(
                    state.path(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        extensions.capabilities().forEach(each -> each.prepare(state.path()));
        ClusterDaemon daemon = new ClusterDaemon(settings, nodes, agents, extensions, clock);
        daemon.documents.start();
        try {
            daemon.startCapabilities();
            if (daemon.lifecycle.isEnabled() || nodes.isDetached(state.path())) {
                daemon.lifecycle.startOrRetry();
            }
            return daemon;
        } catch (RuntimeException failed) {
            daemon.close();
            throw failed;
        }
    }

    private void startCapabilities() {
        capabilities.forEach(each -> each.start(context));
        lifecycle.followNodes(this::attach);
    }

    private void attach(ClusterNode node) {
        capabilities.forEach(each -> each.nodeStarted(node, context));
        AtomicBoolean caughtUp = new AtomicBoolean();
        node.subscribeState(_ -> {
            if (!caughtUp.getAndSet(true) && lifecycle.node().equals(Optional.of(node))) {
                capabilities.forEach(each -> each.caughtUp(node));
            }
        });
    }

    Peers peers() {
        return platform;
    }

    ClusterDocuments documents() {
        return documents;
    }

    /** Returns the lifecycle of this machine's node. */
    public NodeLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns the platform for a console inside this process, which needs no socket. */
    AplombPlatform platform() {
        return new AplombPlatform(environment, new LocalNodeClient(platform));
    }

    /** Notifies the capabilities that the resources are about to stop. */
    void announceStop() {
        capabilities.forEach(DaemonService::stopping);
    }

    /** Ends the capabilities and the node, and leaves the resources running for the next daemon. */
    void detach() {
        capabilities.forEach(DaemonService::close);
        lifecycle.detach();
    }

    /** Leaves the cluster gracefully. The sockets stay open. */
    void leave() {
        lifecycle.stop(LEAVE_TIMEOUT);
    }

    private int execute(Caller caller) throws InterruptedException {
        List<String> arguments = caller.request().arguments();
        if (arguments.isEmpty() || !ClusterPrograms.names().contains(arguments.getFirst())) {
            caller.err().println("Error: the daemon does not know this program");
            return 1;
        }
        return Tool.execute(
                programs.find(arguments.getFirst()),
                toolCall(caller, arguments.subList(1, arguments.size())));
    }

    private ToolCall toolCall(Caller caller, List<String> arguments) {
        return new ToolCall(
                caller,
                arguments,
                new LiveCluster(
                        lifecycle::node,
                        saved,
                        LiveCluster.author(caller.request(), lifecycle.node()),
                        clock,
                        warning -> caller.err().println(warning)));
    }

    /** Leaves the cluster gracefully and shuts down. */
    @Override
    public void close() throws IOException {
        try {
            leave();
        } finally {
            capabilities.forEach(DaemonService::close);
            documents.close();
            server.close();
            enrolment.close();
            platform.close();
        }
    }
}
