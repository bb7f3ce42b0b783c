package io.aplomb.host.control;

import io.aplomb.host.rpc.AdminServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control socket of one process: {@code COMPONENT-PID.sock} in the runtime directory. It is
 * opened before the process drops privileges, so the same users can connect afterwards.
 */
public final class ControlSocket implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    /**
     * Several sockets can have one PID: containers that share the directory, or tests in one JVM.
     */
    private static final int MAX_SOCKETS_PER_PID = 64;

    private final @Nullable AdminServer server;

    private ControlSocket(@Nullable AdminServer server) {
        this.server = server;
    }

    /**
     * Opens the control socket. If that fails, the process keeps running but is invisible to the
     * console.
     *
     * @param component {@code proxy}, {@code vrrp}, {@code cluster} or {@code mon}
     */
    public static ControlSocket open(
            Map<String, String> environment, String component, ManagedService service) {
        try {
            Optional<Path> directory = RuntimeDirectory.of(environment);
            if (directory.isEmpty()) {
                return new ControlSocket(null);
            }
            RuntimeDirectory.create(directory.get());
            ControlSocketFiles.removeStale(directory.get(), component);
            return new ControlSocket(listen(directory.get(), component, service));
        } catch (IOException | RuntimeException refused) {
            LOG.info("the console will not see this process: {}", refused.getMessage());
            return new ControlSocket(null);
        }
    }

    private static AdminServer listen(Path directory, String component, ManagedService service)
            throws IOException {
        String name = component + "-" + ProcessHandle.current().pid();
        for (int i = 1; true; i++) {
            Path socket = directory.resolve(i == 1 ? name + ".sock" : name + "." + i + ".sock");
            try {
                return AdminServer.open(socket, ControlOperations.of(service));
            } catch (AdminServer.SocketInUseException taken) {
                if (i == MAX_SOCKETS_PER_PID) {
                    throw taken;
                }
            }
        }
    }

    @Override
    public void close() {
        if (server != null) {
            try {
                server.close();
            } catch (IOException notAllowed) {
                // The process has changed its user. The next process of this component removes the
                // socket.
                LOG.debug("cannot remove the control socket: {}", notAllowed.getMessage());
            }
        }
    }
}
