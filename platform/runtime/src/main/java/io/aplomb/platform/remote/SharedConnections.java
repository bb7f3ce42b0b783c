package io.aplomb.platform.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The control sockets by which this process uses one {@code ssh} connection for each machine; see
 * {@code ControlMaster} in ssh_config(5). A command runs ssh many times, and {@code ufw limit}
 * refuses the sixth connection in 30 seconds. Thread-safe.
 */
final class SharedConnections {
    /**
     * The path of a socket has at most 103 bytes, of which the usual directory of macOS takes half.
     */
    private static final Path PARENT = Path.of("/tmp");

    /** An unused connection then ends by itself, also if this process was killed. */
    private static final String IDLE_LIMIT = "30s";

    private static final Map<String, Path> SOCKETS = new HashMap<>();
    private static @Nullable Path directory;

    private SharedConnections() {}

    /** Returns the options for {@code ssh}, or none if there is no place for a socket. */
    static synchronized List<String> options(String destination) {
        Path socket = SOCKETS.get(destination);
        if (socket == null) {
            try {
                socket = directory().resolve(Integer.toString(SOCKETS.size()));
            } catch (IOException unwritable) {
                return List.of();
            }
            socket.toFile().deleteOnExit();
            SOCKETS.put(destination, socket);
        }
        return List.of(
                "-o",
                "ControlMaster=auto",
                "-o",
                "ControlPath=" + socket,
                "-o",
                "ControlPersist=" + IDLE_LIMIT);
    }

    private static Path directory() throws IOException {
        if (directory == null) {
            directory = Files.createTempDirectory(PARENT, "aplomb-ssh.");
            directory.toFile().deleteOnExit();
        }
        return directory;
    }
}
