package io.aplomb.app;

import io.aplomb.balancer.service.HaproxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.cluster.agent.AgentLibrary;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.node.LiveNodeFactory;
import io.aplomb.cluster.node.NodeSettings;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.daemon.DaemonRun;
import io.aplomb.daemon.LocalAgents;
import io.aplomb.daemon.console.ConsoleRpcServices;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.StateDirectory;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Factories that connect the command line to the proxy and cluster implementations. */
final class Engine {
    private Engine() {}

    /** Returns the implementation of {@code aplomb proxy}. */
    static Optional<ProxyProgram> program() {
        return Optional.of(new HaproxyProgram(ProgramVersion.number()));
    }

    /**
     * Runs {@code aplomb daemon} on a state directory, or on the default one if the string is
     * empty.
     */
    static int daemon(Map<String, String> environment, PrintStream err, String directory) {
        StateDirectory state =
                directory.isEmpty() ? StateDirectory.of(environment) : StateDirectory.at(directory);
        Map<String, String> all = new HashMap<>(environment);
        if (!directory.isEmpty()) {
            all.put(StateDirectory.VARIABLE, state.path().toString());
        }
        try (EventJournal events = EventJournal.open(all, "cluster")) {
            NodeSettings settings = NodeSettings.defaults(launcher()).withEventSink(events);
            return new DaemonRun(
                            ProgramVersion.number(),
                            all,
                            new LiveNodeFactory(settings),
                            agents(state),
                            ConsoleRpcServices.of(all),
                            ProcessSignals::installForCluster,
                            err)
                    .run(state);
        }
    }

    /** Returns the resource agents installed on this machine. */
    static AgentCatalog agents(Map<String, String> environment) {
        return agents(StateDirectory.of(environment));
    }

    private static AgentCatalog agents(StateDirectory state) {
        return new LocalAgents(new AgentLibrary(AgentPaths.of("", state.path())));
    }

    /** Returns the executable that agents call to reach the cluster. */
    private static Path launcher() {
        return Path.of(System.getProperty("aplomb.program", "aplomb"));
    }
}
