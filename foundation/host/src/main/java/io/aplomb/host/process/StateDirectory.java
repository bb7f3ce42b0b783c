package io.aplomb.host.process;

import java.nio.file.Path;
import java.util.Map;

/**
 * The directory of a node's persistent state. Each node on a machine has its own.
 *
 * @param path an absolute path
 */
public record StateDirectory(Path path) {
    /** The default location. */
    public static final Path DEFAULT = Path.of("/var/lib/aplomb/cluster");

    /** The option that overrides the location. */
    public static final String OPTION = "--state";

    /** The environment variable that overrides the location. */
    public static final String VARIABLE = "APLOMB_STATE";

    /** Returns the directory that the environment specifies, or the default. */
    public static StateDirectory of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        return new StateDirectory(
                named.isEmpty() ? DEFAULT : Path.of(named).toAbsolutePath().normalize());
    }

    /** Returns the directory at a path that the user specified. */
    public static StateDirectory at(String named) {
        return new StateDirectory(Path.of(named).toAbsolutePath().normalize());
    }

    /** Returns the path of the daemon's admin socket. */
    public Path socket() {
        return path.resolve("admin.sock");
    }

    /** Returns the path of the file whose existence makes the node start with the daemon. */
    public Path enabled() {
        return path.resolve("enabled");
    }
}
