package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.linux.AbstractSockets;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.SystemError;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Factory that opens the listeners of bind lines. Called from control threads; it blocks only on
 * system calls.
 */
public final class Listeners {

    private static final int DEFAULT_BACKLOG = 4096;

    /** Lowest descriptor number for duplicates, above standard input, output and error. */
    private static final int MIN_DUPLICATE_FD = 3;

    private final Transport transport;
    private final List<Loop> loops;

    Listeners(Transport transport, List<Loop> loops) {
        this.transport = transport;
        this.loops = loops;
    }

    /**
     * Listens on a bind line without accepting yet.
     *
     * @throws BindFailure if the kernel refuses; nothing is left open
     */
    public Listener open(Bind bind, Admission admission, InheritedSockets inherited)
            throws BindFailure {
        Listener listener = new Listener(admission, loops, backlog(bind));
        if (releasesPort(bind)) {
            listener.ownPort();
        }
        try {
            List<Integer> inheritedDescriptors =
                    bind.options().namespace() == null
                            ? inherited.take(bind, transport)
                            : onLoop(() -> inherited.take(bind, transport));
            if (!inheritedDescriptors.isEmpty()) {
                if (!inherited.isSupervised()
                        && bind.endpoint() instanceof EndpointSpec.Unix(String path)) {
                    // The path gets a new socket, with this bind line's owner and mode.
                    openUnix(listener, bind, path);
                }
                takeOver(listener, bind, inheritedDescriptors);
                return listener;
            }
            switch (bind.endpoint()) {
                case EndpointSpec.Inet _, EndpointSpec.Host _ -> openInet(listener, bind);
                case EndpointSpec.Unix(String path) -> openUnix(listener, bind, path);
                case EndpointSpec.AbstractUnix(String name) ->
                        accept(listener, AbstractSockets.listen(name, backlog(bind)));
                case EndpointSpec.Descriptor(int number) -> openInherited(listener, bind, number);
            }
            return listener;
        } catch (IOException failure) {
            listener.close();
            throw failure(bind, failure);
        }
    }

    /**
     * Opens a bind line in the state after {@link Listener#pause}. A TCP port that a pause would
     * release is bound, and first listens at {@link Listener#unpause}.
     *
     * @throws BindFailure if the kernel refuses; nothing is left open
     */
    public Listener openPaused(Bind bind, Admission admission) throws BindFailure {
        if (!releasesPort(bind)) {
            return open(bind, admission, InheritedSockets.none());
        }
        Listener listener = new Listener(admission, loops, backlog(bind));
        listener.ownPort();
        try {
            SocketAddress address = Addresses.socketAddress(bind.endpoint(), transport);
            int sockets = shards(bind, loops.size());
            for (Loop loop : loops.subList(0, sockets)) {
                NativeSocket socket =
                        NativeSocket.of((UnixChannel) newInet(bind, Addresses.isV6(address)));
                try {
                    socket.bind(address);
                } catch (IOException refused) {
                    socket.close();
                    throw refused;
                }
                ServerChannel channel = new EpollServerSocketChannel(socket.descriptor());
                Acceptor acceptor =
                        Acceptor.ofBound(listener, channel, loop, targets(loop, sockets));
                channel.pipeline().addLast(acceptor);
                listener.add(acceptor);
            }
            return listener;
        } catch (IOException failure) {
            listener.close();
            throw failure(bind, failure);
        }
    }

    /** Returns whether a pause stops the listening. A port that the kernel chose would change. */
    private boolean releasesPort(Bind bind) {
        return BoundSockets.hasFixedPort(bind) && transport == Transport.EPOLL;
    }

    /** Returns the loops that share the connections of one of several sockets. */
    private List<Loop> targets(Loop home, int sockets) {
        return loops.stream().filter(each -> each.index() % sockets == home.index()).toList();
    }

    /** Converts a system error into a message for the operator. */
    public static BindFailure failure(Bind bind, IOException refused) {
        String reason =
                switch (refused) {
                    case AccessDeniedException denied -> "permission denied: " + denied.getFile();
                    case NoSuchFileException missing -> "no such file: " + missing.getFile();
                    default -> SystemError.reason(refused);
                };
        return new BindFailure(bind.position(), bind.endpoint().text(), reason);
    }

    /** Accepts from all the sockets of a previous process, since each has its own backlog. */
    private void takeOver(Listener listener, Bind bind, List<Integer> inheritedDescriptors)
            throws IOException {
        for (int i = 0; i < inheritedDescriptors.size(); i++) {
            Loop home = loops.get(i % loops.size());
            Descriptors.listen(inheritedDescriptors.get(i), backlog(bind));
            accept(
                    listener,
                    inheritedDescriptors.get(i),
                    home,
                    inheritedDescriptors.size() == loops.size() ? List.of(home) : loops);
        }
    }

    private void openInet(Listener listener, Bind bind) throws IOException {
        SocketAddress address = Addresses.socketAddress(bind.endpoint(), transport);
        int sockets = transport == Transport.EPOLL ? shards(bind, loops.size()) : 1;
        for (int i = 0; i < sockets; i++) {
            ServerChannel channel = newInet(bind, Addresses.isV6(address));
            Loop loop = loops.get(i);
            Acceptor acceptor = start(listener, channel, loop, targets(loop, sockets));
            bindTo(channel, address);
            listener.add(acceptor);
            if (address instanceof InetSocketAddress inet && inet.getPort() == 0) {
                address = channel.localAddress();
            }
        }
    }

    private ServerChannel newInet(Bind bind, boolean v6) throws IOException {
        return onLoop(() -> unbound(bind, v6, transport));
    }

    /** Creates an unbound socket with the options of its bind line. Call on a platform thread. */
    static ServerChannel unbound(Bind bind, boolean v6, Transport transport) throws IOException {
        return TcpSockets.open(
                bind.options().namespace(),
                () -> transport.listeningInet(v6),
                channel -> setInetOptions(channel, bind, v6));
    }

    /**
     * Runs on an event loop, because the caller may be a virtual thread, which cannot enter a
     * namespace.
     */
    private <T> T onLoop(Callable<T> opening) throws IOException {
        Future<T> opened = loops.getFirst().executor().submit(opening).awaitUninterruptibly();
        if (!opened.isSuccess()) {
            throw new IOException(Connections.causeOf(opened).getMessage(), opened.cause());
        }
        return opened.getNow();
    }

    private static void setInetOptions(ServerChannel channel, Bind bind, boolean v6) {
        channel.config().setOption(ChannelOption.SO_REUSEADDR, true);
        channel.config().setOption(UnixChannelOption.SO_REUSEPORT, !bind.options().exclusive());
        channel.config().setOption(ChannelOption.SO_BACKLOG, backlog(bind));
        if (bind.fastOpen()) {
            channel.config().setOption(TcpSockets.TCP_FASTOPEN, backlog(bind));
        }
        TcpSockets.listening(channel, bind, v6);
    }

    private void openUnix(Listener listener, Bind bind, String path) throws IOException {
        UnixSocketFile file = new UnixSocketFile(path);
        listener.file(file);
        if (transport == Transport.EPOLL) {
            listenOn(listener, bind, file.bind(bind.access()));
            return;
        }
        // The JDK binds and listens in one step.
        ServerChannel channel = transport.listeningUnix();
        channel.config().setOption(ChannelOption.SO_BACKLOG, backlog(bind));
        Acceptor acceptor = start(listener, channel, loops.getFirst(), loops);
        EndpointSpec temporary = new EndpointSpec.Unix(file.boundPath());
        bindTo(channel, Addresses.socketAddress(temporary, transport));
        listener.add(acceptor);
        file.setAccess(bind.access());
    }

    /**
     * Accepts on a duplicate of an inherited descriptor, so that the original stays open for a
     * reload. The socket must be bound and may already be listening (manual 4.2 "bind").
     */
    private void openInherited(Listener listener, Bind bind, int number) throws IOException {
        listenOn(listener, bind, Descriptors.dupCloseOnExec(number, MIN_DUPLICATE_FD));
    }

    /** Listens on a bound socket, taking ownership of it even on failure. */
    private void listenOn(Listener listener, Bind bind, int descriptor) throws IOException {
        try {
            if (!Descriptors.isListening(descriptor)) {
                Descriptors.listen(descriptor, backlog(bind));
            }
            Descriptors.makeNonBlocking(descriptor);
        } catch (SystemCallException refused) {
            Descriptors.close(descriptor);
            throw refused;
        }
        accept(listener, descriptor);
    }

    /** Takes ownership of a listening socket that Netty did not open, and accepts from it. */
    private void accept(Listener listener, int descriptor) throws IOException {
        accept(listener, descriptor, loops.getFirst(), loops);
    }

    private void accept(Listener listener, int descriptor, Loop home, List<Loop> targets)
            throws IOException {
        if (transport != Transport.EPOLL) {
            Descriptors.close(descriptor);
            throw new IOException("a socket opened elsewhere needs epoll");
        }
        ServerChannel channel =
                Descriptors.family(descriptor) == Descriptors.Family.UNIX
                        ? new EpollServerDomainSocketChannel(descriptor)
                        : new EpollServerSocketChannel(descriptor);
        listener.add(start(listener, channel, home, targets));
    }

    private static Acceptor start(
            Listener listener, ServerChannel channel, Loop loop, List<Loop> targets)
            throws IOException {
        Acceptor acceptor = new Acceptor(listener, channel, loop, targets);
        channel.pipeline().addLast(acceptor);
        EventLoop executor = loop.executor();
        await(executor.register(channel), channel);
        return acceptor;
    }

    private static void bindTo(ServerChannel channel, SocketAddress address) throws IOException {
        await(channel.bind(address), channel);
    }

    private static void await(ChannelFuture future, ServerChannel channel) throws IOException {
        future.awaitUninterruptibly();
        Throwable cause = future.cause();
        if (cause != null) {
            ChannelFuture _ = channel.close().awaitUninterruptibly();
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Returns the number of sockets for a bind line with epoll. */
    static int shards(Bind bind, int loops) {
        int configured = bind.options().exclusive() ? 1 : bind.options().shards();
        return configured == 0 ? loops : Math.min(configured, loops);
    }

    static int backlog(Bind bind) {
        return bind.backlog() > 0 ? bind.backlog() : DEFAULT_BACKLOG;
    }
}
