package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.netty.ReadBufferSizePolicy;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.function.Consumer;

/**
 * Factory for outgoing connections, which also configures accepted ones. Each gets a write buffer
 * of about {@code tune.bufsize}, TCP_NODELAY (Netty's default), and half-close handling by its
 * handlers.
 */
public final class Connections {

    private final Transport transport;
    private final ByteBufAllocator allocator;
    private final ReadBufferSizePolicy readSizes;
    private final WriteBufferWaterMark waterMark;
    private final Consumer<Channel> tlsOpened;

    /**
     * Creates the factory.
     *
     * @param tlsOpened notified of each TLS connection to a server
     */
    public Connections(
            Transport transport,
            ByteBufAllocator allocator,
            int bufferBytes,
            Consumer<Channel> tlsOpened) {
        this.tlsOpened = tlsOpened;
        this.transport = transport;
        this.allocator = allocator;
        this.readSizes = new ReadBufferSizePolicy(bufferBytes);
        this.waterMark = new WriteBufferWaterMark(bufferBytes, 2 * bufferBytes);
    }

    /** Converts an endpoint to a socket address. */
    public SocketAddress address(EndpointSpec endpoint) throws IOException {
        return Addresses.socketAddress(endpoint, transport);
    }

    /**
     * Creates a configured channel, which the caller registers and passes to {@link #connect}.
     *
     * @throws IOException if an abstract unix socket refuses the connection
     */
    public Channel newConnection(SocketAddress remote) throws IOException {
        if (remote instanceof AbstractAddress address) {
            Channel channel = address.connected();
            configure(channel);
            return channel;
        }
        boolean unix =
                remote instanceof DomainSocketAddress || remote instanceof UnixDomainSocketAddress;
        Channel channel =
                unix
                        ? transport.connectingUnix()
                        : transport.connectingInet(Addresses.isV6(remote));
        configure(channel);
        return channel;
    }

    /** Connects a channel that was created for this address. */
    public static ChannelFuture connect(Channel channel, SocketAddress remote) {
        return remote instanceof AbstractAddress
                ? channel.newSucceededFuture()
                : channel.connect(remote);
    }

    /** Starts connecting on a loop, from that loop's thread. The caller must enforce a timeout. */
    public ChannelFuture connect(Outbound outbound, Loop loop) throws IOException {
        return outbound.connect(
                transport,
                loop.executor(),
                channel -> {
                    configure(channel);
                    channel.config().setConnectTimeoutMillis(0);
                });
    }

    /** Reports a new TLS connection to a server. */
    public void tlsOpened(Channel channel) {
        tlsOpened.accept(channel);
    }

    /** Sets the options of an accepted connection. */
    public void configure(Channel channel) {
        var config = channel.config();
        config.setAllocator(allocator);
        config.setRecvByteBufAllocator(readSizes);
        config.setWriteBufferWaterMark(waterMark);
        config.setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        config.setAutoClose(false);
    }

    /** Returns the parent socket of an HTTP/2 stream, or the channel itself. */
    public static Channel socketOf(Channel channel) {
        return channel instanceof DuplexChannel || channel.parent() == null
                ? channel
                : channel.parent();
    }

    /** Makes the next close send a reset, so that the peer does not mistake it for a normal end. */
    public static void resetOnClose(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
    }

    /** Returns the cause of a failed future. */
    public static Throwable causeOf(Future<?> failed) {
        Throwable cause = failed.cause();
        return cause == null ? new IOException("cancelled") : cause;
    }
}
