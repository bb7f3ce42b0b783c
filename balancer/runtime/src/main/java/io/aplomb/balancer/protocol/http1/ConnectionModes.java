package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.HttpSettings.ConnectionMode;
import io.aplomb.balancer.routing.stream.Stream;

/**
 * Keep-alive policy. The frontend decides for client connections, and the stricter of frontend and
 * backend for server connections (manual 4, {@code option http-keep-alive} and related options).
 */
final class ConnectionModes {

    private ConnectionModes() {}

    /** Returns whether the server connection may stay open after an exchange. */
    static boolean keepServers(Stream stream) {
        return ofFrontend(stream) == ConnectionMode.KEEP_ALIVE
                && ofBackend(stream) == ConnectionMode.KEEP_ALIVE;
    }

    /** Returns whether the client connection may stay open after an exchange. */
    static boolean keepClients(Stream stream) {
        return ofFrontend(stream) != ConnectionMode.CLOSE;
    }

    private static ConnectionMode ofFrontend(Stream stream) {
        return stream.frontendConfig().http().connectionMode();
    }

    private static ConnectionMode ofBackend(Stream stream) {
        return stream.backendConfig().http().connectionMode();
    }
}
