package io.aplomb.monitoring.cli;

import java.nio.file.Path;
import java.util.Map;

/** Where this machine's monitoring keeps what was measured. */
public final class MonitorFolder {

    /** Of a cluster's node; several nodes on one machine have one each. */
    private static final String STATE = "APLOMB_STATE";

    private static final Path OF_MACHINE = Path.of("/var/lib/aplomb/mon");

    private MonitorFolder() {}

    /**
     * That of an environment: {@code mon} in the state directory of the node, else that of the
     * machine for root and one in the home of others.
     */
    public static Path of(Map<String, String> environment) {
        String state = environment.getOrDefault(STATE, "");
        if (!state.isEmpty()) {
            return Path.of(state, "mon").toAbsolutePath();
        }
        if (System.getProperty("user.name", "").equals("root")) {
            return OF_MACHINE;
        }
        String home = environment.getOrDefault("HOME", "/tmp");
        String states = environment.getOrDefault("XDG_STATE_HOME", home + "/.local/state");
        return Path.of(states, "aplomb", "mon").toAbsolutePath();
    }
}
