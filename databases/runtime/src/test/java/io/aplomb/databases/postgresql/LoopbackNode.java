package io.aplomb.databases.postgresql;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.ServerProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The {@link Environment} of a real server on a loopback address, without a cluster. */
public class LoopbackNode implements Environment {
    private final String name;
    private final Path directory;
    private final Supplier<ReplicaSet> shared;
    private final Path state;
    private final ServerProcesses processes;

    public LoopbackNode(String name, Path directory, Supplier<ReplicaSet> shared)
            throws IOException {
        this.name = name;
        this.directory = directory;
        this.shared = shared;
        this.state = directory.resolve(name + "-state");
        Files.createDirectories(state.resolve("run"));
        this.processes = new ServerProcesses("db", AgentPaths.of(name, state), () -> {});
    }

    @Override
    public String node() {
        return name;
    }

    /** Returns the set with a directory of this node's for the socket, which all would share. */
    @Override
    public ReplicaSet set() {
        ReplicaSet set = shared.get();
        Map<String, String> parameters = new HashMap<>(set.settings().parameters());
        parameters.put("unix_socket_directories", directory.resolve(name).toString());
        return set.with(set.settings().withParameters(parameters));
    }

    @Override
    public String address(String node) {
        return "127.0.0.1" + node.substring(1);
    }

    @Override
    public String secret(String secret) {
        return "secret";
    }

    @Override
    public ServerProcesses processes() {
        return processes;
    }

    @Override
    public HostIdentity certificate() throws IOException {
        return HostIdentity.of(state);
    }

    @Override
    public void progress(String description) {}

    @Override
    public void rebuilding() {}

    @Override
    public void diverged(String description) {}
}
