package io.aplomb.daemon;

import io.aplomb.cluster.node.ClusterNodeFactory;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.SystemdNotifier;
import java.io.IOException;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Entry point of {@code aplomb daemon}, which runs in the foreground until it is signalled to stop.
 */
public final class DaemonRun {
    /** The subcommand name. */
    public static final String NAME = "daemon";

    /** One-line description. */
    public static final String ABOUT =
            "Runs the cluster daemon on this machine; replaces pcsd, Corosync and" + " Pacemaker.";

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private final Map<String, String> environment;
    private final ClusterNodeFactory nodes;
    private final AgentCatalog agents;
    private final MachineServices services;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream err;
    private final String version;

    /**
     * Creates the command.
     *
     * @param version the program version
     * @param services serves console requests about this machine
     */
    public DaemonRun(
            String version,
            Map<String, String> environment,
            ClusterNodeFactory nodes,
            AgentCatalog agents,
            MachineServices services,
            Supplier<ProcessSignals> signals,
            PrintStream err) {
        this.version = version;
        this.environment = environment;
        this.nodes = nodes;
        this.agents = agents;
        this.services = services;
        this.signals = signals;
        this.err = err;
    }

    /**
     * Runs until SIGINT or SIGTERM, which make the node leave the cluster, or until SIGUSR1, which
     * leaves its resources running for the next daemon.
     *
     * @param state the directory of the daemon's persistent state
     * @return 0, or 1 if the daemon could not start
     */
    public int run(StateDirectory state) {
        ProcessSignals requests = signals.get();
        SystemdNotifier systemd = new SystemdNotifier(environment);
        try (ClusterDaemon daemon =
                        ClusterDaemon.start(
                                DaemonSettings.of(state, version, environment),
                                nodes,
                                agents,
                                services,
                                InstantSource.system());
                var _ = ControlSocket.open(environment, "cluster", new ClusterDaemonService())) {
            LOG.info("the daemon is listening on {}", state.socket());
            systemd.ready(
                    daemon.lifecycle()
                            .node()
                            .map(node -> "node " + node.self())
                            .orElse("no node is running"));
            ProcessSignals.Request request = requests.take();
            while (request != ProcessSignals.Request.STOP
                    && request != ProcessSignals.Request.DETACH) {
                LOG.debug("ignoring a signal");
                request = requests.take();
            }
            if (request == ProcessSignals.Request.DETACH) {
                systemd.stopping("exiting without leaving the cluster");
                daemon.lifecycle().detach();
            } else {
                systemd.stopping("leaving the cluster");
            }
            return 0;
        } catch (IOException refused) {
            err.println("Error: " + refused.getMessage());
            return 1;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }
}
