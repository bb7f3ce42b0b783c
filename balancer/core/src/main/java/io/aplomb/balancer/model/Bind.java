package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * One listening address of a frontend (manual 5.1). A {@code bind} line with several addresses or a
 * port range produces several.
 *
 * @param id unique within the frontend, shown as {@code sid} with {@code option socket-stats}
 * @param protocol from {@code proto}; null if the mode and the client determine it
 * @param maxConn concurrent connections, 0 for no per-listener limit
 * @param mss the maximum segment size; a negative value is subtracted from the client's; 0 for the
 *     system default
 * @param access the owner and permissions of a unix socket file
 */
public record Bind(
        int id,
        @Nullable String name,
        EndpointSpec endpoint,
        SourcePosition position,
        @Nullable TlsServer tls,
        boolean acceptProxy,
        @Nullable Protocol protocol,
        int maxConn,
        int backlog,
        boolean transparent,
        boolean v6Only,
        boolean v4v6,
        boolean deferAccept,
        boolean fastOpen,
        int mss,
        @Nullable String networkInterface,
        ListenOptions options,
        SocketAccess access) {

    /** The only protocol that clients may use. */
    public enum Protocol {
        HTTP_1,
        /** HTTP/2 with prior knowledge. */
        HTTP_2,
        /** A TCP-mode session is never upgraded to HTTP mode. */
        NONE
    }

    public boolean speaksHttp2() {
        return protocol == Protocol.HTTP_2;
    }
}
