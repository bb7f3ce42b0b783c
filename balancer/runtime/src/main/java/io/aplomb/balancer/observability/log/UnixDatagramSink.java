package io.aplomb.balancer.observability.log;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Log sink for a unix datagram socket such as {@code /dev/log}. A failed send reconnects and
 * retries, so a restarted syslog daemon receives the next line. Uses Netty because the JDK has no
 * unix datagram sockets.
 */
final class UnixDatagramSink implements LogSink {

    private static final long SEND_TIMEOUT_MS = 1_000;

    private final DomainSocketAddress address;
    private @Nullable EventLoopGroup group;
    private @Nullable Channel channel;

    UnixDatagramSink(String path) {
        this.address = new DomainSocketAddress(path);
    }

    @Override
    public void send(byte[] line) throws IOException {
        Channel open = channel;
        if (open != null && open.isActive() && failure(open, line) == null) {
            return;
        }
        // The daemon was restarted, or this is the first line.
        closeChannel();
        open = open();
        channel = open;
        Throwable failure = failure(open, line);
        if (failure != null) {
            closeChannel();
            throw new IOException("the log socket " + address.path() + ": " + failure, failure);
        }
    }

    private @Nullable Throwable failure(Channel open, byte[] line) {
        ChannelFuture sent = open.writeAndFlush(Unpooled.wrappedBuffer(line));
        if (!sent.awaitUninterruptibly(SEND_TIMEOUT_MS)) {
            sent.cancel(false);
            return new IOException("send timed out");
        }
        return sent.cause();
    }

    private Channel open() throws IOException {
        EventLoopGroup loops = group;
        if (loops == null) {
            loops =
                    new MultiThreadIoEventLoopGroup(
                            1,
                            new DefaultThreadFactory("log-unix", true),
                            EpollIoHandler.newFactory());
            group = loops;
        }
        ChannelFuture connected =
                new Bootstrap()
                        .group(loops)
                        .channel(EpollDomainDatagramChannel.class)
                        .handler(new ChannelInboundHandlerAdapter())
                        .connect(address)
                        .awaitUninterruptibly();
        Throwable cause = connected.cause();
        if (cause != null) {
            throw new IOException("the log socket " + address.path() + ": " + cause, cause);
        }
        return connected.channel();
    }

    @Override
    public void close() {
        closeChannel();
        if (group != null) {
            group.shutdownGracefully(0, SEND_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .awaitUninterruptibly(SEND_TIMEOUT_MS);
            group = null;
        }
    }

    private void closeChannel() {
        if (channel != null) {
            channel.close().awaitUninterruptibly(SEND_TIMEOUT_MS);
            channel = null;
        }
    }
}
