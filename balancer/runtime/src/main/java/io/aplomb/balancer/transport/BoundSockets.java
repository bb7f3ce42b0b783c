package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.netty.NativeSocket;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * TCP sockets that a privileged process binds for an unprivileged one. They are not listening yet,
 * so they take no clients from sockets that are.
 */
public final class BoundSockets {

    private BoundSockets() {}

    /** Returns whether a bind line qualifies: it must use TCP with an explicit port. */
    public static boolean isSupported(Bind bind) {
        return switch (bind.endpoint()) {
            case EndpointSpec.Inet(var _, int port) -> port != 0;
            case EndpointSpec.Host(var _, int port) -> port != 0;
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    false;
        };
    }

    /**
     * Returns a token by which both processes identify a bind line's address and socket options.
     */
    public static String name(Bind bind) {
        byte[] key = ListenKey.of(bind).toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(key).toString();
    }

    /**
     * Binds as many sockets as a process with this many event loops would open, and returns their
     * descriptors. Call on a platform thread.
     */
    public static List<Integer> bind(Bind bind, int loops) throws BindFailure {
        List<Integer> bound = new ArrayList<>();
        try {
            if (!Epoll.isAvailable()) {
                throw new IOException("passing sockets needs epoll");
            }
            SocketAddress address = Addresses.socketAddress(bind.endpoint(), Transport.EPOLL);
            while (bound.size() < Listeners.shards(bind, loops)) {
                ServerChannel channel =
                        Listeners.unbound(bind, Addresses.isV6(address), Transport.EPOLL);
                NativeSocket socket = NativeSocket.of((UnixChannel) channel);
                bound.add(socket.descriptor());
                socket.bind(address);
            }
            return bound;
        } catch (IOException refused) {
            SocketTransfer.closeAll(bound);
            throw Listeners.failure(bind, refused);
        }
    }
}
