package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.AgentName;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Registry of a node's resource agents, indexed by name. Thread-safe. */
public final class Agents implements Closeable {

    private final AgentPlaces places;
    private final DeathWatch deaths;
    private final NeighbourNews news;
    private final Map<String, Agent> classes;
    private final Map<String, Agent> builtIn;

    private Agents(
            AgentPlaces places, FenceRegistry devices, DeathWatch deaths, NeighbourNews news) {
        this.places = places;
        this.deaths = deaths;
        this.news = news;
        UnitAgent units = new UnitAgent(places);
        InitScriptAgent scripts = new InitScriptAgent(places);
        this.classes =
                Map.of(
                        "ocf", new OcfAgent(places),
                        "lsb", scripts,
                        "systemd", units,
                        "service", new ServiceAgent(units, scripts),
                        "stonith", new StonithAgent(devices));
        this.builtIn =
                Map.of(
                        "IPaddr2", new AddressAgent(news),
                        "Process", new ProcessAgent(places, deaths, new CommandProgram(places)),
                        "Tomcat", new ProcessAgent(places, deaths, new TomcatProgram(places)),
                        "Filesystem", new FilesystemAgent(places));
    }

    /** Creates the directories that agents need and starts the threads shared by the built-in agents. @throws IOException if the state directory is not writable */
    public static Agents open(AgentPlaces places, FenceRegistry devices) throws IOException {
        RunFolder.prepare(places);
        DeathWatch deaths = DeathWatch.start();
        try {
            NeighbourNews news = new NeighbourNews();
            Thread.ofPlatform()
                    .name("agent-warmup")
                    .daemon()
                    .start(() -> Rehearsal.run(places, news));
            return new Agents(places, devices, deaths, news);
        } catch (RuntimeException defect) {
            deaths.close();
            throw defect;
        }
    }

    /** Returns the agent with the given name. If it is not installed, returns one whose operations all report that. */
    Agent of(AgentName name) {
        if (!isPlain(name.type()) || !isPlain(name.provider())) {
            return new Missing("invalid agent name " + name);
        }
        if (name.standard().equals("aplomb")) {
            Agent agent = builtIn.get(name.type());
            return agent != null
                    ? agent
                    : new Missing(
                            "there is no agent " + name + "; available agents: " + BuiltInAgents.NAMES);
        }
        Agent agent = classes.get(name.standard());
        return agent != null ? agent : new Missing("there are no agents of class " + name);
    }

    /** Returns whether a name is safe to use as a path component. */
    private static boolean isPlain(@Nullable String name) {
        return name == null || (!name.contains("/") && !name.startsWith(".") && !name.isEmpty());
    }

    AgentPlaces places() {
        return places;
    }

    DeathWatch deaths() {
        return deaths;
    }

    /** Stops all monitoring of processes. Resources are left running. */
    @Override
    public void close() {
        news.close();
        deaths.close();
    }

    /** Placeholder for an agent that is not installed on this node. */
    private record Missing(String reason) implements Agent {

        @Override
        public AgentAnswer perform(AgentCall call, Interruption interruption) {
            return AgentAnswer.notInstalled(reason);
        }

        @Override
        public Optional<Relief> relief(AgentCall call) {
            return Optional.empty();
        }

        @Override
        public Set<Integer> mainProcesses(AgentCall call) {
            return Set.of();
        }
    }
}
