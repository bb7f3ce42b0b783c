package io.aplomb.monitoring.cli;

import java.nio.file.Path;
import java.util.Map;

/** Location of the monitoring's state directory. */
public final class MonitorStateDirectory {

    /**
     * Variable that names a cluster node's state directory, so that several nodes can share a
     * machine.
     */
    private static final String STATE = "APLOMB_STATE";

    private static final Path SYSTEM_DIRECTORY = Path.of("/var/lib/aplomb/mon");

    private MonitorStateDirectory() {}

    /**
     * Returns {@code mon} under the node's state directory if one is set, otherwise the system
     * directory for root or a per-user one for other users.
     */
    public static Path of(Map<String, String> environment) {
        String state = environment.getOrDefault(STATE, "");
        if (!state.isEmpty()) {
            return Path.of(state, "mon").toAbsolutePath();
        }
        if (System.getProperty("user.name", "").equals("root")) {
            return SYSTEM_DIRECTORY;
        }
        String home = environment.getOrDefault("HOME", "/tmp");
        String states = environment.getOrDefault("XDG_STATE_HOME", home + "/.local/state");
        return Path.of(states, "aplomb", "mon").toAbsolutePath();
    }
}
