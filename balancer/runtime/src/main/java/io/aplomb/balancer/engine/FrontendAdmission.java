package io.aplomb.balancer.engine;

import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.listener.HttpUpgrade;
import io.aplomb.balancer.listener.NetScalerHeaderReader;
import io.aplomb.balancer.listener.ProxyHeaderReader;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.TlsGate;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.protocol.http1.ClientConnection;
import io.aplomb.balancer.protocol.http1.Http2Takeover;
import io.aplomb.balancer.protocol.http2.Http2ClientConnection;
import io.aplomb.balancer.protocol.tcp.TcpSession;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.LatestGenerationRef;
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

/**
 * Admission of the connections of one bind line in one configuration. Enforces the process,
 * frontend and bind limits ({@code maxconn}, {@code rate-limit sessions}) and installs the channel
 * handlers. Thread-safe.
 */
final class FrontendAdmission implements Admission, EntryPoint.SharedAdmission {

    private static final long WAIT_FOR_RESUME = -1;

    private final ProcessAdmission process;
    private final ListenerRuntime listener;
    private final FrontendRuntime frontend;
    private final List<EntryPoint> entryPoints;
    private final Runnable onSlotFreed;
    private volatile LatestGenerationRef<FrontendAdmission> lineage =
            new LatestGenerationRef<>(this);
    private volatile boolean hasWaiters;

    /**
     * Creates the admission for one listener.
     *
     * @param onSlotFreed called when a connection slot is released while connections are waiting
     */
    FrontendAdmission(
            ProcessAdmission process,
            ListenerRuntime listener,
            List<SessionContext> contexts,
            Runnable onSlotFreed) {
        this.process = process;
        this.listener = listener;
        this.frontend = listener.frontendRuntime();
        this.onSlotFreed = onSlotFreed;
        this.entryPoints =
                contexts.stream().map(context -> new EntryPoint(context, listener, this)).toList();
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

    /**
     * Handles a reload. Keep-alive connections move to the successor at their next request if its
     * admission settings are the same; otherwise they end.
     */
    void replacedBy(FrontendAdmission newer) {
        if (!isClosed() && newer.settings().isSameAs(settings())) {
            newer.lineage = lineage;
            lineage.passTo(newer);
        } else {
            close();
        }
    }

    private AdmissionSettings settings() {
        return new AdmissionSettings(entryPoints.getFirst());
    }

    @Override
    public long tryEnter() {
        long delayMs = frontend.admitSession();
        if (delayMs == 0) {
            delayMs = tryAcquireSlots();
            if (delayMs != 0) {
                frontend.cancelSession();
            }
        }
        return delayMs;
    }

    private long tryAcquireSlots() {
        if (!process.tryAcquire(overTls())) {
            return WAIT_FOR_RESUME;
        }
        if (!tryAcquireFrontendSlot()) {
            process.releaseClient(overTls());
            return WAIT_FOR_RESUME;
        }
        long delayMs = process.count(overTls());
        if (delayMs > 0) {
            releaseSlot();
        }
        return delayMs;
    }

    @Override
    public ListenOptions options() {
        return bind().options();
    }

    @Override
    public boolean delaysFirstAck() {
        return entryPoints.getFirst().delaysFirstAck();
    }

    private boolean overTls() {
        return bind().tls() != null;
    }

    private boolean tryAcquireFrontendSlot() {
        int limit = frontend.maxConn();
        boolean acquired = frontend.openConnections().tryIncrement(limit);
        if (!acquired) {
            hasWaiters = true;
            acquired = frontend.openConnections().tryIncrement(limit);
        }
        if (acquired && !listener.gauge().tryIncrement(listener.bind().maxConn())) {
            hasWaiters = true;
            if (!listener.gauge().tryIncrement(listener.bind().maxConn())) {
                frontend.openConnections().decrement();
                return false;
            }
        }
        return acquired;
    }

    @Override
    public void acquireSlot() {
        process.acquire(overTls());
        frontend.openConnections().increment();
        listener.gauge().increment();
    }

    @Override
    public void releaseSlot() {
        listener.gauge().decrement();
        frontend.openConnections().decrement();
        process.releaseClient(overTls());
        // After a reload, connections wait for this slot at the successor's admission.
        if (hasWaiters || lineage.newest() != this || isClosed()) {
            hasWaiters = false;
            onSlotFreed.run();
        }
    }

    @Override
    public EntryPoint newest(EntryPoint previous) {
        FrontendAdmission admission = lineage.newest();
        return admission == this
                ? previous
                : admission.entryPoints.get(previous.session().loop().index());
    }

    private static void toHttp(HttpUpgrade upgrade) {
        ClientConnection.upgrade(upgrade, multiplexing(upgrade.protocol()));
    }

    private static Http2Takeover multiplexing(Bind.@Nullable Protocol required) {
        return required == Bind.Protocol.HTTP_1 ? Http2Takeover.NEVER : FrontendAdmission::toHttp2;
    }

    private static void toHttp2(
            ChannelHandlerContext previous,
            EntryPoint entryPoint,
            Stream session,
            @Nullable ByteBuf read) {
        Http2ClientConnection.takeOver(
                previous, entryPoint, session, read, ClientConnection::ofStream);
    }

    @Override
    public void accepted(Listener opened, Channel connection, Loop loop) {
        EntryPoint entryPoint = entryPoints.get(loop.index());
        SessionContext context = entryPoint.session();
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
                        ? new ClientConnection(entryPoint, multiplexing(bind().protocol()))
                        : new TcpSession(entryPoint, FrontendAdmission::toHttp));
        loop.adopt(connection);
        // Apply the priority to the handshakes, which run before a stream exists.
        if (options().nice() != 0) {
            Task task = new Task(options().nice());
            loop.execute(() -> loop.runQueue().assign(connection, RunQueue.Kind.CLIENT_IO, task));
        }
    }
}
