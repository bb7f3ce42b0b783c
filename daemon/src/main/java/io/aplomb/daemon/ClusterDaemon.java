package io.aplomb.daemon;

import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.Programs;
import io.aplomb.cluster.join.EnrolHandler;
import io.aplomb.cluster.join.EnrolServer;
import io.aplomb.cluster.join.EnrolTokens;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ClusterNodes;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** The cluster daemon of one state directory, which owns the node, the admin socket and the enrolment server. */
public final class ClusterDaemon implements AutoCloseable {
    /** Time allowed for resources to stop or move on shutdown. After that, they are stopped locally. */
    private static final Duration LEAVE = Duration.ofSeconds(150);

    private final NodeKeeper keeper;
    private final InstantSource clock;
    private final Programs programs;
    private final PlatformDesk platform;
    private final EnrolServer enrolment;
    private final AdminServer server;

    private ClusterDaemon(
            DaemonSettings settings,
            ClusterNodes nodes,
            AgentCatalog agents,
            MachineServices services,
            InstantSource clock)
            throws IOException {
        StateDirectory state = settings.state();
        this.keeper = new NodeKeeper(state, nodes);
        this.clock = clock;
        EnrolTokens tokens =
                new EnrolTokens(
                        state.path(), settings.provisioned(), settings.environment(), clock);
        LocalMachine machine = new LocalMachine(settings, keeper);
        OtherMachines others = new OtherMachines(settings.name(), state.path(), tokens);
        MachineWords commands =
                new MachineWords(
                        state,
                        keeper,
                        nodes,
                        tokens,
                        new JoinWord(machine, others, keeper),
                        new EventsWord(settings.environment(), others, keeper));
        ClusterMachines machines =
                new ClusterMachines(machine, others, state, keeper, commands, clock);
        this.programs = Programs.of(machines, agents, clock);
        this.platform = new PlatformDesk(settings, keeper, others, services, clock);
        // Started first, so that other machines can reach this one by the time the admin socket
        // exists.
        this.enrolment = enrolment(settings, tokens, new Admission(machine, machines, platform));
        try {
            this.server = AdminServer.open(state.socket(), this::carryOut);
        } catch (IOException refused) {
            enrolment.close();
            throw refused;
        }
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

    /** Opens the sockets and starts the node if it is enabled. @param services serves local and remote console requests about this machine @throws IOException if another daemon is running on the directory or the directory is unusable; the message is suitable for the operator */
    public static ClusterDaemon start(
            DaemonSettings settings,
            ClusterNodes nodes,
            AgentCatalog agents,
            MachineServices services,
            InstantSource clock)
            throws IOException {
        StateDirectory state = settings.state();
        if (!Files.exists(state.path())) {
            Files.createDirectories(
                    state.path(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        ClusterDaemon daemon = new ClusterDaemon(settings, nodes, agents, services, clock);
        try {
            if (daemon.keeper.isEnabled()) {
                daemon.keeper.start();
            }
            return daemon;
        } catch (IOException | RuntimeException failed) {
            daemon.close();
            throw failed;
        }
    }

    /** Returns the lifecycle of this machine's node. */
    public NodeKeeper keeper() {
        return keeper;
    }

    private int carryOut(Caller caller) throws InterruptedException {
        AdminRequest request = caller.request();
        List<String> words = request.words();
        if (!words.isEmpty() && words.getFirst().equals(PlatformDesk.NAME)) {
            return platform.carryOut(caller);
        }
        if (words.isEmpty() || !Programs.names().contains(words.getFirst())) {
            caller.err().println("Error: the daemon does not know this program");
            return 1;
        }
        return Tool.carryOut(
                programs.find(words.getFirst()),
                new ToolCall(
                        caller,
                        words.subList(1, words.size()),
                        new LiveCluster(
                                keeper::node,
                                author(request),
                                clock,
                                warning -> caller.err().println(warning))));
    }

    private String author(AdminRequest request) {
        String person = request.environment("SUDO_USER", request.environment("USER", "root"));
        return keeper.node().map(ClusterNode::self).map(node -> person + '@' + node).orElse(person);
    }

    /** Leaves the cluster gracefully and shuts down. */
    @Override
    public void close() throws IOException {
        try {
            boolean _ = keeper.stop(LEAVE);
        } finally {
            server.close();
            enrolment.close();
            platform.close();
        }
    }
}
