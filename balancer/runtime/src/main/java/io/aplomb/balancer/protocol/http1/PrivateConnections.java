package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.state.ServerRuntime;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Idle server connections reserved for one client. */
final class PrivateConnections {
    /** Default for {@code max-session-srv-conns}. */
    private static final int DEFAULT_LIMIT = 5;

    private static final AttributeKey<PrivateConnections> ATTRIBUTE_KEY =
            AttributeKey.valueOf(PrivateConnections.class, "carrier");

    private final List<ServerConnection> idle = new ArrayList<>();
    private boolean closed;
    private long owner = -1;

    /** Returns the instance shared by all streams of a client's HTTP/2 connection. */
    static PrivateConnections of(Channel http2Channel) {
        PrivateConnections known = http2Channel.attr(ATTRIBUTE_KEY).get();
        if (known != null) {
            return known;
        }
        PrivateConnections created = new PrivateConnections();
        http2Channel.attr(ATTRIBUTE_KEY).set(created);
        http2Channel.closeFuture().addListener(_ -> created.close());
        return created;
    }

    /**
     * Returns a sharing key unique to this client, built from the number of the first request that
     * needed one.
     */
    String ownKey(@Nullable String key, long requestNumber) {
        if (owner < 0) {
            owner = requestNumber;
        }
        return owner + "|" + key;
    }

    /** Removes and returns an idle connection to the server, or null. */
    @Nullable ServerConnection take(ServerRuntime server, @Nullable String key) {
        for (int i = 0; i < idle.size(); i++) {
            ServerConnection own = idle.get(i);
            if (own.server() != server) {
                own.followReload();
            }
            if (own.isUsable() && own.server() == server && Objects.equals(own.sharingKey(), key)) {
                return idle.remove(i);
            }
        }
        return null;
    }

    /** Stores a connection, or closes it if the limit is reached. */
    void keep(ServerConnection connection, @Nullable Integer limit) {
        idle.removeIf(ended -> !ended.isUsable());
        idle.add(connection);
        if (closed || idle.size() > (limit == null ? DEFAULT_LIMIT : limit)) {
            idle.removeLast().close();
        }
    }

    /** Closes all connections when the client disconnects. */
    void close() {
        closed = true;
        idle.forEach(ServerConnection::close);
        idle.clear();
    }
}
