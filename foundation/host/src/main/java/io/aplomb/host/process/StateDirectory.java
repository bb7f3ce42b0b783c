package io.aplomb.host.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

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

    /**
     * Returns the directory that the environment specifies, else the user's own if a daemon of that
     * user has created it, else the default.
     */
    public static StateDirectory of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        return named.isEmpty()
                ? ofUser(environment)
                        .filter(own -> Files.isDirectory(own.path()))
                        .orElse(new StateDirectory(DEFAULT))
                : at(named);
    }

    /**
     * Returns the directory of a user who cannot write the default; empty without a home directory.
     */
    public static Optional<StateDirectory> ofUser(Map<String, String> environment) {
        return StateLocation.of(environment)
                .map(state -> new StateDirectory(state.resolve("cluster")));
    }

    /** Returns the directory at a path that the user specified. */
    public static StateDirectory at(String named) {
        return new StateDirectory(Path.of(named).toAbsolutePath().normalize());
    }

    /** Returns the path of the daemon's admin socket. */
    public Path socket() {
        return path.resolve("admin.sock");
    }

    /** Returns the path of the file that exists while the node belongs to a cluster. */
    public Path membership() {
        return path.resolve("membership");
    }

    /** Returns the path of the file whose existence makes the node start with the daemon. */
    public Path enabled() {
        return path.resolve("enabled");
    }

    /** Returns the JSON file with a platform's firewall and tunnel on this machine. */
    public Path network() {
        return path.resolve("network.json");
    }
}
