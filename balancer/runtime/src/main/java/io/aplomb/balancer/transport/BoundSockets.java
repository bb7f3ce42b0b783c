package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.linux.AbstractSockets;
import io.netty.channel.ServerChannel;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of one bind line, which a supervisor binds for its data plane. A new TCP socket is
 * not listening yet, so it takes no clients from sockets that are. Not thread-safe.
 */
public final class BoundSockets {
    private final List<Integer> descriptors = new ArrayList<>();
    private @Nullable UnixSocketFile file;
    private boolean published;

    private BoundSockets() {}

    /** Takes ownership of sockets that another process has bound. */
    public static BoundSockets of(List<Integer> descriptors) {
        BoundSockets sockets = new BoundSockets();
        sockets.descriptors.addAll(descriptors);
        return sockets;
    }

    /** Returns false for an inherited descriptor, and for a port that the kernel chooses. */
    public static boolean canBind(Bind bind) {
        return hasFixedPort(bind)
                || bind.endpoint() instanceof EndpointSpec.Unix
                || bind.endpoint() instanceof EndpointSpec.AbstractUnix;
    }

    static boolean hasFixedPort(Bind bind) {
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
     * Binds as many sockets as a process with this many event loops would open. Call on a platform
     * thread.
     *
     * @param inherited the sockets of a previous process, which are used if they match
     */
    public static BoundSockets bind(Bind bind, int loops, InheritedSockets inherited)
            throws BindFailure {
        BoundSockets sockets = new BoundSockets();
        try {
            sockets.descriptors.addAll(inherited.take(bind, Transport.EPOLL));
            if (bind.endpoint() instanceof EndpointSpec.Unix(String path)) {
                // The path gets a new socket, with this bind line's owner and mode.
                sockets.file = new UnixSocketFile(path);
                sockets.descriptors.addFirst(sockets.file.bind(bind.access()));
            } else if (!sockets.descriptors.isEmpty()) {
                return sockets;
            } else if (bind.endpoint() instanceof EndpointSpec.AbstractUnix(String name)) {
                sockets.descriptors.add(AbstractSockets.listen(name, Listeners.backlog(bind)));
            } else {
                sockets.bindInet(bind, loops);
            }
            return sockets;
        } catch (IOException refused) {
            sockets.close();
            throw Listeners.failure(bind, refused);
        }
    }

    private void bindInet(Bind bind, int loops) throws IOException {
        SocketAddress address = Addresses.socketAddress(bind.endpoint(), Transport.EPOLL);
        while (descriptors.size() < Listeners.shards(bind, loops)) {
            ServerChannel channel =
                    Listeners.unbound(bind, Addresses.isV6(address), Transport.EPOLL);
            NativeSocket socket = NativeSocket.of((UnixChannel) channel);
            descriptors.add(socket.descriptor());
            socket.bind(address);
        }
    }

    public List<Integer> descriptors() {
        return List.copyOf(descriptors);
    }

    /** Moves a new unix socket to its path, replacing any previous socket. */
    public void publish() throws IOException {
        if (file != null && !published) {
            published = true;
            file.publish();
            file.commit();
        }
    }

    /** Closes the descriptors, and removes the file of a unix socket that this process bound. */
    public void close() {
        SocketTransfer.closeAll(descriptors);
        descriptors.clear();
        if (file != null) {
            file.remove();
        }
    }
}
