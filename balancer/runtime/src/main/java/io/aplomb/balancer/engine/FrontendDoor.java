package io.aplomb.balancer.engine;

import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.listener.HttpUpgrade;
import io.aplomb.balancer.listener.NetScalerHeaderReader;
import io.aplomb.balancer.listener.ProxyHeaderReader;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.TlsGate;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.protocol.http1.ClientConnection;
import io.aplomb.balancer.protocol.http1.Multiplexing;
import io.aplomb.balancer.protocol.http2.ClientStreams;
import io.aplomb.balancer.protocol.tcp.TcpSession;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.Lineage;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.RunQueue;
import io.aplomb.balancer.transport.Task;
import io.aplomb.balancer.transport.TcpSockets;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Admission of the connections of one bind line in one configuration. Enforces the process, frontend and bind limits ({@code maxconn}, {@code rate-limit sessions}) and installs the channel handlers. Thread-safe. */
final class FrontendDoor implements Admission, Entrance.Door {

    private static final long MS_PER_SECOND = 1_000;
    private static final long WAIT_FOR_RESUME = -1;

    private final ProcessDoor process;
    private final ListenerRuntime listener;
    private final FrontendRuntime frontend;
    private final List<Entrance> entrances;
    private final Runnable placeFreed;
    private volatile Lineage<FrontendDoor> lineage = new Lineage<>(this);
    private volatile boolean wanted;

    /** Creates the admission for one listener. @param placeFreed called when a connection slot is released while connections are waiting */
    FrontendDoor(
            ProcessDoor process,
            ListenerRuntime listener,
            List<SessionContext> contexts,
            Runnable placeFreed) {
        this.process = process;
        this.listener = listener;
        this.frontend = listener.frontendRuntime();
        this.placeFreed = placeFreed;
        this.entrances =
                contexts.stream().map(context -> new Entrance(context, listener, this)).toList();
    }

    Bind bind() {
        return listener.bind();
    }

    /** Marks the listener closed. Keep-alive connections end after their current request. */
    void close() {
        listener.close();
    }

    @Override
    public boolean isClosed() {
        return lineage.newest().listener.isClosed();
    }

    /** Handles a reload. Keep-alive connections move to the successor at their next request if its admission settings are the same; otherwise they end. */
    void replacedBy(FrontendDoor newer) {
        if (!isClosed() && newer.terms().areSameAs(terms())) {
            newer.lineage = lineage;
            lineage.passTo(newer);
        } else {
            close();
        }
    }

    private AdmissionTerms terms() {
        return new AdmissionTerms(entrances.getFirst());
    }

    @Override
    public long tryEnter() {
        int rate = frontend.part().rateLimitSessions();
        if (rate > 0 && frontend.sessionRate() >= rate) {
            return Math.max(1, MS_PER_SECOND / rate);
        }
        if (!process.tryTake(overTls())) {
            return WAIT_FOR_RESUME;
        }
        if (!takeInFrontend()) {
            process.leave(overTls());
            return WAIT_FOR_RESUME;
        }
        long delayMs = process.count(overTls());
        if (delayMs > 0) {
            left();
        }
        return delayMs;
    }

    @Override
    public ListenOptions options() {
        return bind().options();
    }

    @Override
    public boolean delaysFirstAck() {
        return entrances.getFirst().delaysFirstAck();
    }

    private boolean overTls() {
        return bind().tls() != null;
    }

    private boolean takeInFrontend() {
        int limit = frontend.maxConn();
        boolean taken = frontend.openConnections().tryIncrement(limit);
        if (!taken) {
            wanted = true;
            taken = frontend.openConnections().tryIncrement(limit);
        }
        if (taken && !listener.gauge().tryIncrement(listener.bind().maxConn())) {
            wanted = true;
            if (!listener.gauge().tryIncrement(listener.bind().maxConn())) {
                frontend.openConnections().decrement();
                return false;
            }
        }
        return taken;
    }

    @Override
    public void taken() {
        process.take(overTls());
        frontend.openConnections().increment();
        listener.gauge().increment();
    }

    @Override
    public void left() {
        listener.gauge().decrement();
        frontend.openConnections().decrement();
        process.leave(overTls());
        // After a reload, connections wait for this slot at the successor's admission.
        if (wanted || lineage.newest() != this || isClosed()) {
            wanted = false;
            placeFreed.run();
        }
    }

    @Override
    public Entrance newest(Entrance former) {
        FrontendDoor door = lineage.newest();
        return door == this ? former : door.entrances.get(former.session().loop().index());
    }

    private static void toHttp(HttpUpgrade upgrade) {
        ClientConnection.upgrade(upgrade, multiplexing(upgrade.protocol()));
    }

    private static Multiplexing multiplexing(Bind.@Nullable Protocol demanded) {
        return demanded == Bind.Protocol.HTTP_1 ? Multiplexing.NEVER : FrontendDoor::toHttp2;
    }

    private static void toHttp2(
            ChannelHandlerContext former,
            Entrance entrance,
            Stream session,
            @Nullable ByteBuf read) {
        ClientStreams.takeOver(former, entrance, session, read, ClientConnection::ofStream);
    }

    @Override
    public void accepted(Listener opened, Channel connection, Loop loop) {
        Entrance entrance = entrances.get(loop.index());
        SessionContext context = entrance.session();
        context.connections().configure(connection);
        TcpSockets.accepted(connection, bind());
        listener.count(loop.index(), Counter.CONNECTIONS, 1);
        ChannelPipeline pipeline = connection.pipeline();
        if (options().netScalerMagic() != 0) {
            pipeline.addLast(new NetScalerHeaderReader(options().netScalerMagic()));
        }
        if (bind().acceptProxy()) {
            pipeline.addLast(new ProxyHeaderReader());
        }
        if (overTls()) {
            pipeline.addLast(context.tls().acceptedOn(bind()), new TlsGate());
        }
        pipeline.addLast(
                frontend.config().mode() == Proxy.Mode.HTTP
                        ? new ClientConnection(entrance, multiplexing(bind().protocol()))
                        : new TcpSession(entrance, FrontendDoor::toHttp));
        loop.adopt(connection);
        // Apply the priority to the handshakes, which run before a stream exists.
        if (options().nice() != 0) {
            Task task = new Task(options().nice());
            loop.execute(() -> loop.runQueue().assign(connection, RunQueue.Kind.CLIENT_IO, task));
        }
    }
}
