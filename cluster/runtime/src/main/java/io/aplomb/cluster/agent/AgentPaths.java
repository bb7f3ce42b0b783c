package io.aplomb.cluster.agent;

import io.aplomb.host.process.SystemPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Immutable set of the paths where agents are installed and keep their state. The paths are per
 * node, so that several nodes can share a machine.
 *
 * @param node the node name
 * @param state the node's state directory
 * @param run the directory for agents' state files and PID files; where possible, one that is
 *     cleared on reboot
 * @param ocfRoot usually {@code /usr/lib/ocf}
 * @param initScripts usually {@code /etc/init.d}
 * @param fenceAgents usually {@code /usr/sbin}
 * @param unitOverrides usually {@code /run/systemd/system}
 * @param searchPath the program search path, in the format of PATH
 */
public record AgentPaths(
        String node,
        Path state,
        Path run,
        Path ocfRoot,
        Path initScripts,
        Path fenceAgents,
        Path unitOverrides,
        String searchPath) {

    /** State directory on a machine that runs a single node. */
    public static final Path DEFAULT_STATE = Path.of("/var/lib/aplomb/cluster");

    /** Returns the default paths for a node. */
    public static AgentPaths of(String node, Path state) {
        return new AgentPaths(
                node,
                state,
                state.equals(DEFAULT_STATE) ? Path.of("/run") : state.resolve("run"),
                Path.of("/usr/lib/ocf"),
                Path.of("/etc/init.d"),
                Path.of("/usr/sbin"),
                Path.of("/run/systemd/system"),
                SystemPrograms.SEARCH_PATH);
    }

    /** Returns the directory passed to agents as HA_RSCTMP. */
    Path temporary() {
        return run.resolve("resource-agents");
    }

    /**
     * Returns the directory of the commands that agents use to call the cluster, such as
     * crm_attribute.
     */
    Path tools() {
        return state.resolve("agent-tools");
    }

    /** Returns the directory in which those commands place their requests. */
    Path spool() {
        return state.resolve("agent-spool");
    }

    /** Looks up a program in the search path. */
    Optional<Path> program(String name) {
        for (String directory : searchPath.split(":")) {
            Path file = Path.of(directory, name);
            if (Files.isRegularFile(file) && Files.isExecutable(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /** Resolves a program given either as a path or as a name in the search path. */
    Optional<Path> executable(String nameOrPath) {
        return nameOrPath.contains("/")
                ? Optional.of(Path.of(nameOrPath)).filter(Files::isExecutable)
                : program(nameOrPath);
    }
}
