package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * One listening address of a frontend (manual 5.1). A {@code bind} line with several addresses or a
 * port range makes several.
 *
 * @param id unique number in the frontend, shown as {@code sid} with {@code option socket-stats}
 * @param protocol of {@code proto}; null where the mode and the client decide
 * @param maxConn concurrent connections, 0 for no limit of its own
 * @param mss largest segment; a negative one is taken off the client's; 0 for the system's
 * @param access of a unix socket in the file system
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

    /** The only one that clients may speak. */
    public enum Protocol {
        HTTP_1,
        /** They begin with it without asking. */
        HTTP_2,
        /** A session of TCP mode never goes on in HTTP mode. */
        NONE
    }

    public boolean speaksHttp2() {
        return protocol == Protocol.HTTP_2;
    }
}
