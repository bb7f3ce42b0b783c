package io.aplomb.host.control;

import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.RpcClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

    /** The services of {@link #openHosted}, by the path of their socket. */
    private static final Map<Path, ManagedService> HOSTED = new ConcurrentHashMap<>();

    private final @Nullable Listener listener;

    private record Listener(Path path, AdminServer server) {}

    private ControlSocket(@Nullable Listener listener) {
        this.listener = listener;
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

    /**
     * Like {@link #open}, for a component of a process that also manages it. Only other processes
     * use the socket: a {@link ControlSocketDirectory} in this one calls the service directly.
     */
    public static ControlSocket openHosted(
            Map<String, String> environment, String component, ManagedService service) {
        ControlSocket socket = open(environment, component, service);
        if (socket.listener != null) {
            HOSTED.put(socket.listener.path(), service);
        }
        return socket;
    }

    /** Returns the service behind a socket. */
    static ManagedService service(Path socket) {
        ManagedService hosted = HOSTED.get(socket);
        return hosted != null ? hosted : ControlOperations.remote(RpcClient.of(socket));
    }

    private static Listener listen(Path directory, String component, ManagedService service)
            throws IOException {
        String name = component + "-" + ProcessHandle.current().pid();
        for (int i = 1; true; i++) {
            Path socket = directory.resolve(i == 1 ? name + ".sock" : name + "." + i + ".sock");
            try {
                return new Listener(
                        socket, AdminServer.open(socket, ControlOperations.of(service)));
            } catch (AdminServer.SocketInUseException taken) {
                if (i == MAX_SOCKETS_PER_PID) {
                    throw taken;
                }
            }
        }
    }

    @Override
    public void close() {
        if (listener != null) {
            HOSTED.remove(listener.path());
            try {
                listener.server().close();
            } catch (IOException notAllowed) {
                // The process has changed its user. The next process of this component removes the
                // socket.
                LOG.debug("cannot remove the control socket: {}", notAllowed.getMessage());
            }
        }
    }
}
