package io.aplomb.balancer.upstream;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.Connections;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Failure to connect to a server. Carries the addresses of the attempt for the log. */
final class FailedDial extends IOException {

    private static final long serialVersionUID = 1L;

    private final SocketAddress local;
    private final SocketAddress remote;

    private FailedDial(SocketAddress local, SocketAddress remote, Throwable cause) {
        super(cause.getMessage(), cause);
        this.local = local;
        this.remote = remote;
    }

    /**
     * Returns the cause of a failed connect, with its addresses if a local one was assigned. Call
     * before closing the channel.
     */
    static Throwable of(ChannelFuture failed, SocketAddress remote) {
        Throwable cause = Connections.causeOf(failed);
        return failed.channel().localAddress() instanceof InetSocketAddress local
                ? new FailedDial(local, remote, cause)
                : cause;
    }

    void describeIn(Stream stream) {
        stream.serverSide()
                .open(
                        Addresses.ipOf(local),
                        Addresses.portOf(local),
                        Addresses.ipOf(remote),
                        Addresses.portOf(remote),
                        stream.backendConfig().mode() == Proxy.Mode.HTTP ? 1 : 0);
        stream.serverSide().error(ConnectionFacts.NEVER_OPEN, "");
    }
}
