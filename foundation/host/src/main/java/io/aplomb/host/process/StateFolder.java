package io.aplomb.host.process;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Where the processes of a machine keep what they must not forget. */
public final class StateFolder {

    /** Of a cluster's node; several nodes on one machine have one each. */
    private static final String STATE = "APLOMB_STATE";

    private static final Path OF_MACHINE = Path.of("/var/lib/aplomb");

    /** Of the machine's only node: it shares all else with the machine. */
    private static final Path OF_ONLY_NODE = OF_MACHINE.resolve("cluster");

    private StateFolder() {}

    /**
     * The state directory of a node that has the machine not to itself.
     *
     * @return absolute; empty where the environment names none
     */
    public static Optional<Path> ofNode(Map<String, String> environment) {
        return Optional.of(environment.getOrDefault(STATE, ""))
                .filter(named -> !named.isEmpty())
                .map(named -> Path.of(named).toAbsolutePath().normalize())
                .filter(named -> !named.equals(OF_ONLY_NODE));
    }

    /**
     * The state directory of the node where the environment names one, else that of the machine for
     * root and one in the home of others.
     *
     * @return absolute; empty where there is no home
     */
    public static Optional<Path> of(Map<String, String> environment) {
        Optional<Path> ofNode = ofNode(environment);
        if (ofNode.isPresent()) {
            return ofNode;
        }
        if (System.getProperty("user.name", "").equals("root")) {
            return Optional.of(OF_MACHINE);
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
