package io.aplomb.daemon.machine;

import io.aplomb.cluster.join.HostClient;
import io.aplomb.cluster.join.JoinTokens;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Immutable settings of the cluster daemon.
 *
 * @param name this machine's node name
 * @param listen the address on which other machines reach it
 * @param provisioned the file in which a provisioning system places a token shared by all its
 *     machines
 */
public record DaemonSettings(
        StateDirectory state,
        String name,
        String version,
        InetSocketAddress listen,
        Path provisioned,
        Map<String, String> environment) {
    private static final String NAME = "APLOMB_NODE";
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    /** Makes an immutable copy of the environment. */
    public DaemonSettings {
        environment = Map.copyOf(environment);
    }

    /**
     * Returns the default settings. The node name is {@code $APLOMB_NODE}, or else the host name.
     *
     * @throws IOException if the host name cannot be read
     */
    public static DaemonSettings of(
            StateDirectory state, String version, Map<String, String> environment)
            throws IOException {
        String named = environment.getOrDefault(NAME, "");
        return new DaemonSettings(
                state,
                named.isEmpty() ? Files.readString(HOST_NAME).strip() : named,
                version,
                new InetSocketAddress(HostClient.PORT),
                JoinTokens.PROVISIONED,
                environment);
    }
}
