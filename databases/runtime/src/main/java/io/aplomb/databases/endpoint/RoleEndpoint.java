package io.aplomb.databases.endpoint;

import io.aplomb.databases.model.Engine;
import io.aplomb.host.metrics.StatusServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** The HTTP server that answers {@link RoleChecks}, and serves a node's metrics. Thread-safe. */
public final class RoleEndpoint implements AutoCloseable {
    private final StatusServer server;

    private RoleEndpoint(StatusServer server) {
        this.server = server;
    }

    /**
     * Starts the server.
     *
     * @param role called for each request; it must not block
     * @param metrics returns the page {@code /metrics}
     * @throws IOException if the address cannot be bound
     */
    public static RoleEndpoint open(
            InetSocketAddress address,
            Engine engine,
            Supplier<NodeRole> role,
            Supplier<String> metrics)
            throws IOException {
        return new RoleEndpoint(
                StatusServer.open(
                        address,
                        requestLine ->
                                requestLine.startsWith("GET /metrics ")
                                        ? StatusServer.response("200 OK", metrics.get())
                                        : RoleChecks.respond(requestLine, engine, role.get())));
    }

    @Override
    public void close() {
        server.close();
    }
}
