package io.aplomb.app;

import io.aplomb.balancer.service.HaproxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.daemon.LocalAgents;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.StateDirectory;
import java.util.Map;
import java.util.Optional;

/** Factories that connect the command line to the proxy and cluster implementations. */
final class Engine {
    private Engine() {}

    /** Returns the implementation of {@code aplomb proxy}. */
    static Optional<ProxyProgram> program() {
        return Optional.of(new HaproxyProgram(ProgramVersion.number()));
    }

    /** Returns the resource agents installed on this machine. */
    static AgentCatalog agents(Map<String, String> environment) {
        return LocalAgents.of(StateDirectory.of(environment));
    }
}
