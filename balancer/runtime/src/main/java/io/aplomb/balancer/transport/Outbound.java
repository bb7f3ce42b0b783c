package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.ConnectOptions.Foreign;
import io.aplomb.balancer.model.ConnectOptions.Source;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.net.IpAddress;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parameters of an outgoing TCP connection from a server line: namespace, interface, source address
 * and ports, socket options and SOCKS proxy.
 *
 * @param client the session's address for {@code usesrc}, or null
 * @param sendsFirst whether data follows immediately; only then may the handshake be deferred until
 *     the first write
 */
public record Outbound(
        InetSocketAddress server,
        ConnectOptions options,
        EndpointSpec.@Nullable Inet client,
        boolean sendsFirst) {

    /** Enough to find a free port with 99.9 % probability while a tenth of the range is free. */
    private static final int MAX_PORT_TRIES = 66;

    /** A prime larger than any port range, so that stepping by it visits each port once. */
    private static final int PORT_STRIDE = 100_003;

    /**
     * Starts connecting; call on the given loop. Finds a free source port by trial, because the
     * kernel knows the ports of all loops and previous processes and rejects a used one
     * immediately.
     */
    ChannelFuture connect(Transport transport, EventLoop loop, Consumer<Channel> configure)
            throws IOException {
        EndpointSpec.Inet socks = options.socks4();
        if (socks != null && Addresses.isV6(server)) {
            throw new IOException("SOCKS4 cannot name an IPv6 server");
        }
        SocketAddress remote = socks == null ? server : Addresses.socketAddress(socks, transport);
        boolean v6 = Addresses.isV6(remote);
        Source source = options.source();
        int ports =
                source == null || foreign() != null
                        ? 1
                        : Math.max(1, source.lastPort() - source.address().port() + 1);
        int first = ThreadLocalRandom.current().nextInt(ports);
        for (int tries = 1; ; tries++) {
            InetSocketAddress local = local(v6, (first + tries * PORT_STRIDE) % ports);
            Channel channel =
                    TcpSockets.open(
                            options.namespace(),
                            () -> transport.connectingInet(v6),
                            configure.andThen(this::setOptions));
            ChannelFuture _ = loop.register(channel);
            ChannelFuture connecting = channel.connect(remote, local);
            if (connecting.cause() == null || tries == Math.min(ports, MAX_PORT_TRIES)) {
                return socks == null ? connecting : Socks4Handshake.after(connecting, server);
            }
            ChannelFuture _ = channel.close();
        }
    }

    private EndpointSpec.@Nullable Inet foreign() {
        Source source = options.source();
        return source != null && source.foreign() instanceof Foreign.Fixed fixed
                ? fixed.address()
                : client;
    }

    private @Nullable InetSocketAddress local(boolean v6, int portOffset) throws IOException {
        Source source = options.source();
        if (source == null) {
            return null;
        }
        EndpointSpec.Inet from = Objects.requireNonNullElse(foreign(), source.address());
        IpAddress address = from.address();
        if (address == null || (address.high() == 0 && address.low() == 0)) {
            address = v6 ? IpAddress.v6(0, 0) : IpAddress.v4(0);
        }
        InetSocketAddress local = Addresses.inet(address, from.port() + portOffset);
        if (Addresses.isV6(local) != v6) {
            throw new IOException("source %s is not of the server's family".formatted(address));
        }
        return local;
    }

    private void setOptions(Channel channel) {
        var config = channel.config();
        TcpSockets.apply(channel, options.socket());
        Source source = options.source();
        if (source != null) {
            TcpSockets.bindToDevice(channel, source.networkInterface());
            // Both options let one source port be used for several destinations.
            config.setOption(ChannelOption.SO_REUSEADDR, true);
            config.setOption(TcpSockets.IP_BIND_ADDRESS_NO_PORT, 1);
        }
        if (foreign() != null) {
            config.setOption(EpollChannelOption.IP_TRANSPARENT, true);
        }
        if (sendsFirst && options.smartConnect()) {
            config.setOption(TcpSockets.TCP_QUICKACK, 0);
        }
        if (sendsFirst && options.fastOpen() && Epoll.isTcpFastOpenClientSideAvailable()) {
            config.setOption(TcpSockets.TCP_FASTOPEN_CONNECT, 1);
        }
    }
}
