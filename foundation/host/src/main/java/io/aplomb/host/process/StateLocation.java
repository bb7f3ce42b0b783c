package io.aplomb.host.process;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Locates the directory in which a machine's processes keep persistent state. */
public final class StateLocation {

    /**
     * The variable that names a cluster node's state directory; each node on a shared machine has
     * its own.
     */
    private static final String STATE = "APLOMB_STATE";

    private static final Path SYSTEM_DIRECTORY = Path.of("/var/lib/aplomb");

    /**
     * The default directory of a machine's only node, which shares all other state with the
     * machine.
     */
    private static final Path DEFAULT_NODE_DIRECTORY = SYSTEM_DIRECTORY.resolve("cluster");

    private StateLocation() {}

    /**
     * Returns the state directory of a node that shares its machine with other nodes.
     *
     * @return an absolute path; empty if the environment names no such directory
     */
    public static Optional<Path> ofNode(Map<String, String> environment) {
        return Optional.of(environment.getOrDefault(STATE, ""))
                .filter(named -> !named.isEmpty())
                .map(named -> Path.of(named).toAbsolutePath().normalize())
                .filter(named -> !named.equals(DEFAULT_NODE_DIRECTORY));
    }

    /**
     * Returns the node's state directory if the environment names one, otherwise the system-wide
     * directory for root and a directory under the home for other users.
     *
     * @return an absolute path; empty if there is no home directory
     */
    public static Optional<Path> of(Map<String, String> environment) {
        Optional<Path> ofNode = ofNode(environment);
        if (ofNode.isPresent()) {
            return ofNode;
        }
        if (System.getProperty("user.name", "").equals("root")) {
            return Optional.of(SYSTEM_DIRECTORY);
        }
        String home = environment.getOrDefault("HOME", "");
        String states =
                environment.getOrDefault(
                        "XDG_STATE_HOME", home.isEmpty() ? "" : home + "/.local/state");
        return states.isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(states, "aplomb").toAbsolutePath());
    }
}
