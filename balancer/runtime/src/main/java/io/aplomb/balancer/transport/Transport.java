package io.aplomb.balancer.transport;

import io.netty.channel.Channel;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/** I/O mechanism of the event loops. */
public enum Transport {
    /** Linux epoll through Netty's native library, which supports all features. */
    EPOLL,
    /**
     * The JDK's selectors, with one listening socket for all loops and no inherited descriptors.
     */
    NIO;

    /** Returns the best transport available on this machine. */
    public static Transport best() {
        return Epoll.isAvailable() ? EPOLL : NIO;
    }

    /**
     * Returns the I/O handler factory.
     *
     * @param maxEvents the maximum number of events per poll, or 0 for no limit
     */
    IoHandlerFactory ioHandlers(int maxEvents) {
        return switch (this) {
            case EPOLL ->
                    EpollIoHandler.newFactory(maxEvents, DefaultSelectStrategyFactory.INSTANCE);
            case NIO -> NioIoHandler.newFactory();
        };
    }

    ServerChannel listeningInet(boolean v6) {
        return switch (this) {
            case EPOLL -> new EpollServerSocketChannel(family(v6));
            case NIO -> new NioServerSocketChannel();
        };
    }

    ServerChannel listeningUnix() {
        return switch (this) {
            case EPOLL -> new EpollServerDomainSocketChannel();
            case NIO -> new NioServerDomainSocketChannel();
        };
    }

    Channel connectingInet(boolean v6) {
        return switch (this) {
            case EPOLL -> new EpollSocketChannel(family(v6));
            case NIO -> new NioSocketChannel();
        };
    }

    Channel connectingUnix() {
        return switch (this) {
            case EPOLL -> new EpollDomainSocketChannel();
            case NIO -> new NioDomainSocketChannel();
        };
    }

    private static SocketProtocolFamily family(boolean v6) {
        return v6 ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET;
    }
}
