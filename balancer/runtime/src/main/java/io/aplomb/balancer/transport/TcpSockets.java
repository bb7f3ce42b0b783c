package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.SocketOptions;
import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.linux.Namespaces;
import io.aplomb.linux.SystemCallException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.RawUnixChannelOption;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TCP socket options, using Linux's option numbers (socket(7), ip(7), tcp(7)). An option that the
 * kernel rejects causes a {@link ChannelException}. Without epoll, only the options that the JDK
 * supports are set.
 */
public final class TcpSockets {

    private static final Logger LOG = LoggerFactory.getLogger(TcpSockets.class);
    private static final int SOL_SOCKET = 1;
    private static final int IPPROTO_IP = 0;
    private static final int IPPROTO_TCP = 6;
    private static final int IPPROTO_IPV6 = 41;
    private static final int INTERFACE_NAME_BYTES = 16;

    static final IntegerUnixChannelOption IP_BIND_ADDRESS_NO_PORT =
            new IntegerUnixChannelOption("IP_BIND_ADDRESS_NO_PORT", IPPROTO_IP, 24);
    static final IntegerUnixChannelOption IPV6_V6ONLY =
            new IntegerUnixChannelOption("IPV6_V6ONLY", IPPROTO_IPV6, 26);
    static final IntegerUnixChannelOption TCP_MAXSEG =
            new IntegerUnixChannelOption("TCP_MAXSEG", IPPROTO_TCP, 2);
    static final IntegerUnixChannelOption TCP_QUICKACK =
            new IntegerUnixChannelOption("TCP_QUICKACK", IPPROTO_TCP, 12);
    static final IntegerUnixChannelOption TCP_FASTOPEN =
            new IntegerUnixChannelOption("TCP_FASTOPEN", IPPROTO_TCP, 23);
    static final IntegerUnixChannelOption TCP_FASTOPEN_CONNECT =
            new IntegerUnixChannelOption("TCP_FASTOPEN_CONNECT", IPPROTO_TCP, 30);

    private static final RawUnixChannelOption SO_BINDTODEVICE =
            new RawUnixChannelOption("SO_BINDTODEVICE", SOL_SOCKET, 25, INTERFACE_NAME_BYTES);

    private TcpSockets() {}

    /** Applies a bind line's options to a client connection. Failures are ignored. */
    public static void accepted(Channel channel, Bind bind) {
        try {
            apply(channel, bind.options().socket());
            Integer segmentBytes = bind.mss() < 0 ? channel.config().getOption(TCP_MAXSEG) : null;
            if (segmentBytes != null) {
                channel.config().setOption(TCP_MAXSEG, segmentBytes + bind.mss());
            }
        } catch (ChannelException refused) {
            LOG.debug("options of {}: {}", channel, refused.getMessage());
        }
    }

    /**
     * Sends an ACK immediately, for a client that may be holding back the rest of its request
     * (Nagle's algorithm).
     */
    public static void acknowledgeNow(Channel channel) {
        if (channel instanceof EpollSocketChannel && channel.isOpen()) {
            channel.config().setOption(TCP_QUICKACK, 1);
        }
    }

    /**
     * Flushes before a close. Without TLS, the FIN shares a packet with the last bytes, because two
     * system calls cost less than a packet and its acknowledgement.
     */
    public static ChannelFuture flushLast(ChannelHandlerContext ctx) {
        if (!(ctx.channel() instanceof EpollSocketChannel channel)
                || !channel.isActive()
                || ctx.pipeline().get(SslHandler.class) != null) {
            return ctx.writeAndFlush(Unpooled.EMPTY_BUFFER);
        }
        channel.config().setTcpCork(true);
        return ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> sendFin(channel));
    }

    /** Sets or clears TCP_CORK. Clearing it sends the data that it has held back. */
    public static void cork(Channel channel, boolean on) {
        if (channel instanceof EpollSocketChannel socket && socket.isOpen()) {
            socket.config().setTcpCork(on);
        }
    }

    /** Sends the FIN explicitly, because close drops corked data if there is unread input. */
    private static void sendFin(EpollSocketChannel channel) {
        try {
            NativeSocket.of(channel).shutdownOutput();
        } catch (IOException | NotYetConnectedException closed) {
            LOG.debug("end of {}: {}", channel, closed.toString());
        }
    }

    static void apply(Channel channel, SocketOptions options) {
        SocketOptions.KeepAlive probes = options.keepAlive();
        if (probes != null) {
            channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
            setIfGiven(channel, EpollChannelOption.TCP_KEEPCNT, probes.count());
            setIfGiven(channel, EpollChannelOption.TCP_KEEPIDLE, probes.idleS());
            setIfGiven(channel, EpollChannelOption.TCP_KEEPINTVL, probes.intervalS());
        }
        if (options.noLinger()) {
            Connections.resetOnClose(channel);
        }
        setIfGiven(channel, EpollChannelOption.TCP_USER_TIMEOUT, options.userTimeoutMs());
        setIfGiven(channel, ChannelOption.SO_RCVBUF, options.receiveBufferBytes());
        setIfGiven(channel, ChannelOption.SO_SNDBUF, options.sendBufferBytes());
    }

    /** Sets TCP_NOTSENT_LOWAT on the socket that carries a channel, if that is open and is TCP. */
    public static void limitUnsent(Channel channel, long bytes) {
        if (Connections.socketOf(channel) instanceof EpollSocketChannel socket && socket.isOpen()) {
            socket.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, bytes);
        }
    }

    /**
     * Sets TCP_USER_TIMEOUT on an open TCP socket, and ignores any other channel.
     *
     * @param timeoutMs 0 for the kernel's own limits
     * @return the previous value
     */
    public static int replaceUserTimeout(Channel channel, int timeoutMs) {
        if (!(channel instanceof EpollSocketChannel socket) || !socket.isOpen()) {
            return 0;
        }
        int previousMs = socket.config().getTcpUserTimeout();
        socket.config().setTcpUserTimeout(timeoutMs);
        return previousMs;
    }

    /** Sets the options of a listening socket before it is bound. */
    static void listening(Channel channel, Bind bind, boolean v6) {
        if (v6) {
            channel.config().setOption(IPV6_V6ONLY, bind.v6Only() ? 1 : 0);
        }
        if (bind.transparent()) {
            allowForeignAddress(channel);
        }
        if (bind.deferAccept()) {
            channel.config().setOption(EpollChannelOption.TCP_DEFER_ACCEPT, 1);
        }
        setIfGiven(channel, TCP_MAXSEG, bind.mss());
        bindToDevice(channel, bind.networkInterface());
    }

    /**
     * Allows binding a non-local address. Without the privilege for transparent mode, IP_FREEBIND
     * still allows a virtual IP that another node currently holds.
     */
    private static void allowForeignAddress(Channel channel) {
        try {
            channel.config().setOption(EpollChannelOption.IP_TRANSPARENT, true);
        } catch (ChannelException notPermitted) {
            channel.config().setOption(EpollChannelOption.IP_FREEBIND, true);
        }
    }

    static void bindToDevice(Channel channel, @Nullable String device) {
        if (device != null) {
            byte[] name =
                    Arrays.copyOf(device.getBytes(StandardCharsets.UTF_8), INTERFACE_NAME_BYTES);
            channel.config().setOption(SO_BINDTODEVICE, ByteBuffer.wrap(name));
        }
    }

    private static void setIfGiven(Channel channel, ChannelOption<Integer> option, int value) {
        if (value > 0) {
            channel.config().setOption(option, value);
        }
    }

    /**
     * Creates a socket and sets its options, closing it on failure. Call on a platform thread.
     *
     * @param namespace the network namespace, or null for the thread's own
     */
    static <C extends Channel> C open(
            @Nullable String namespace, Supplier<C> factory, Consumer<C> options)
            throws IOException {
        C channel = null;
        try {
            channel = namespace == null ? factory.get() : Namespaces.inNetwork(namespace, factory);
            options.accept(channel);
            return channel;
        } catch (SystemCallException refused) {
            throw new IOException(
                    "namespace '%s': %s".formatted(namespace, refused.reason()), refused);
        } catch (ChannelException refused) {
            if (channel != null) {
                NativeSocket.closeUnregistered(channel);
            }
            throw new IOException(refused.getMessage(), refused);
        }
    }
}
