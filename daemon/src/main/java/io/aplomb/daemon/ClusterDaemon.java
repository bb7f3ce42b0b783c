package io.aplomb.daemon;

import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.join.EnrolHandler;
import io.aplomb.cluster.join.EnrolServer;
import io.aplomb.cluster.join.EnrolTokens;
import io.aplomb.cluster.node.ClusterNodeFactory;
import io.aplomb.cluster.node.SavedConfiguration;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.daemon.cache.Peers;
import io.aplomb.daemon.config.ClusterDocuments;
import io.aplomb.daemon.console.AplombPlatform;
import io.aplomb.databases.cli.DatabaseTool;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Caller;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import io.aplomb.sites.cli.SiteTool;
import io.aplomb.sites.node.Sites;
import io.aplomb.storage.backup.cli.BackupTool;
import io.aplomb.storage.backup.node.BackupClient;
import io.aplomb.storage.backup.node.Backups;
import io.aplomb.storage.rsync.MirrorClient;
import io.aplomb.storage.rsync.MirrorTool;
import io.aplomb.storage.volume.cli.StopGuard;
import io.aplomb.storage.volume.cli.VolumeTool;
import io.aplomb.storage.volume.node.ServerClient;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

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

    private final EnrolServer enrolment;
    private final AdminServer server;

    /**
     * The parts of the machine that the daemon serves besides its node.
     *
     * @param services serves local and remote requests about this machine
     */
    record Extensions(
            Operations services,
            Map<String, MachineStreams.Service> streams,
            Backups backups,
            Sites sites) {}

    private ClusterDaemon(
            DaemonSettings settings,
            ClusterNodeFactory nodes,
            AgentCatalog agents,
            Extensions extensions,
            InstantSource clock)
            throws IOException {
        StateDirectory state = settings.state();
        Sites sites = extensions.sites();
        this.clock = clock;
        this.lifecycle = new NodeLifecycle(state, nodes);
        Operations services = withPlugins(extensions, state, lifecycle);
        this.saved = new SavedConfiguration(state.path());

        EnrolTokens tokens =
                new EnrolTokens(
                        state.path(), settings.provisioned(), settings.environment(), clock);
        LocalMachine machine = new LocalMachine(settings, lifecycle);
        RemoteMachineClient others = new RemoteMachineClient(settings.name(), state.path(), tokens);
        MachineCommands commands =
                new MachineCommands(
                        state,
                        lifecycle,
                        nodes,
                        tokens,
                        Map.of(
                                "cluster join",
                                new JoinCommand(machine, others, lifecycle),
                                "cluster rotate",
                                new RotateCommand(machine, others, state.path(), clock),
                                "cluster events",
                                new EventsCommand(settings.environment(), others, lifecycle)));
        ClusterMachines machines =
                new ClusterMachines(machine, others, state, lifecycle, commands, clock);
        ClusterPrograms own = ClusterPrograms.of(machines, agents, clock);
        MemberClient peers = new MemberClient(this::forward);
        Tool db = new DatabaseTool(peers, own.find("pcs"), state.path());
        this.programs =
                own.with("db", db)
                        .with("backup", new BackupTool(extensions.backups(), own.find("pcs"), db))
                        .with("volume", new VolumeTool(volumeServers(), own.find("pcs")))
                        .with(
                                "mirror",
                                new MirrorTool(new MirrorClient(this::forward), own.find("pcs")))
                        .with(
                                "site",
                                new SiteTool(sites, others::authenticatedForeign, own.find("pcs")))
                        .with("pcs", new StopGuard(volumeServers(), own.find("pcs")));
        this.documents =
                new ClusterDocuments(
                        settings.name(), state, settings.environment(), lifecycle::node);
        documents.addHandlers(services);
        this.platform =
                new NodeRpcRouter(
                        settings, lifecycle, others, services, sites, this::execute, clock);
        this.environment = settings.environment();
        // Started first, so that other machines can reach this one by the time the admin socket
        // exists.
        this.enrolment =
                enrolment(
                        settings,
                        tokens,
                        new RemoteRequestHandler(
                                machine, machines, platform, extensions.streams(), sites));
        try {
            this.server =
                    AdminServer.open(state.socket(), this::execute, platform.adminOperations());
        } catch (IOException refused) {
            enrolment.close();
            throw refused;
        }
    }

    private static Operations withPlugins(
            Extensions own, StateDirectory state, NodeLifecycle lifecycle) {

        for (DaemonService each : ServiceLoader.load(DaemonService.class)) {
            each.addHandlers(own.services(), state.path(), lifecycle::node);
        }
        return own.services();
    }

    private static EnrolServer enrolment(
            DaemonSettings settings, EnrolTokens tokens, EnrolHandler handler) throws IOException {
        try {
            return EnrolServer.start(
                    settings.name(), settings.state().path(), settings.listen(), tokens, handler);
        } catch (BindException taken) {
            throw new IOException(
                    ("cannot listen on port %d for other machines: %s; if pcsd is using"
                                    + " it, stop pcsd")
                            .formatted(settings.listen().getPort(), taken.getMessage()),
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
        ClusterDaemon daemon = new ClusterDaemon(settings, nodes, agents, extensions, clock);
        daemon.documents.start();
        try {
            if (daemon.lifecycle.isEnabled() || nodes.isDetached(state.path())) {
                daemon.lifecycle.startOrRetry();
            }
            return daemon;
        } catch (RuntimeException failed) {
            daemon.close();
            throw failed;
        }
    }

    MachineStreams streams() {
        return platform;
    }

    Peers peers() {
        return platform;
    }

    /** Returns a channel to the machines that keeps its connections. */
    Transport pooledTransport(String self) {
        return new PooledTransport(self, this::forward, platform);
    }

    ServerClient volumeServers() {
        return new ServerClient(this::forward);
    }

    BackupClient backupPeers() {
        return new BackupClient(this::forward);
    }

    private String forward(String machine, Call call) throws IOException {
        return platform.send(machine, call);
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

    /** Leaves the cluster gracefully. The sockets stay open. */
    void leave() {
        boolean _ = lifecycle.stop(LEAVE_TIMEOUT);
    }

    private int execute(Caller caller) throws InterruptedException {
        AdminRequest request = caller.request();
        List<String> arguments = request.arguments();

        if (arguments.isEmpty() || !ClusterPrograms.names().contains(arguments.getFirst())) {
            caller.err().println("Error: the daemon does not know this program");
            return 1;
        }
        return Tool.execute(
                programs.find(arguments.getFirst()),
                new ToolCall(
                        caller,
                        arguments.subList(1, arguments.size()),
                        new LiveCluster(
                                lifecycle::node,
                                saved,
                                LiveCluster.author(request, lifecycle.node()),
                                clock,
                                warning -> caller.err().println(warning))));
    }

    /** Leaves the cluster gracefully and shuts down. */
    @Override
    public void close() throws IOException {
        try {
            leave();
        } finally {
            documents.close();
            server.close();
            enrolment.close();
            platform.close();
        }
    }
}
