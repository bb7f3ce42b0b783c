package io.aplomb.balancer.protocol.tcp;

import io.aplomb.api.relay.Relay;
import io.aplomb.api.relay.RelayProtocol;
import io.aplomb.balancer.listener.ByteAccounting;
import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.listener.LiveSession;
import io.aplomb.balancer.listener.LiveSessions;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.BalancingKey;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.balancer.upstream.FailedHandshake;
import io.aplomb.base.BundledService;
import io.aplomb.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Session of a backend with {@code option pgsql-sessions}, which can outlast its server connection.
 * It replaces the {@link TcpSession} after the content rules, and does the I/O of a {@link Relay}.
 * Confined to the client connection's event loop.
 */
final class RelaySession extends ChannelInboundHandlerAdapter
        implements Dispatch.Owner, LiveSession {
    /** Time for which the last bytes of a closed side may wait for the other. */
    private static final long LINGER_MS = 5_000;

    private static final RelayProtocol PROTOCOL =
            BundledService.of(RelayProtocol.class)
                    .orElseThrow(
                            () -> new IllegalStateException("the databases module is missing"));

    private final EntryPoint entryPoint;
    private final SessionContext session;
    private final Loop loop;
    private final Stream stream;
    private final BackendRuntime backend;
    private final TcpEnd client;
    private final Dispatch dispatch;
    private final PendingEffects effects;
    private final Relay relay;
    private final long idleMs;
    private final ByteAccounting byteAccounting = new ByteAccounting();
    private final ByteBuffer noInput = ByteBuffer.allocate(0);
    private final Deadline idleDeadline;
    private final Deadline connectDeadline;
    private @Nullable RelayServerEnd dialled;

    /** The connection of {@link #dialled}, once it is established. */
    private @Nullable TcpEnd server;

    private boolean ended;

    /** Creates the session of a client whose backend has been chosen, with its unread input. */
    RelaySession(EntryPoint entryPoint, Stream stream, TcpEnd client) {
        this.entryPoint = entryPoint;
        this.session = entryPoint.session();
        this.loop = session.loop();
        this.stream = stream;
        this.backend = Check.present(stream.backendRuntime(), "backend");
        this.client = client;
        this.idleDeadline = client.newDeadline(() -> shutDown(ErrorKind.CLIENT_TIMEOUT));
        this.connectDeadline = client.newDeadline(this::connect);
        this.dispatch =
                new Dispatch(loop, stream, session.newServerRequest(), session.services(), this);
        this.effects = new PendingEffects(loop, stream);
        this.relay = PROTOCOL.open(effects, backend.part().pgsqlSecure());
        this.idleMs = idleMs(stream);
    }

    private static long idleMs(Stream stream) {
        long tunnelMs = stream.backendConfig().timeouts().tunnelMs();
        long serverMs = stream.backendConfig().timeouts().serverMs();
        long clientMs = stream.frontendConfig().timeouts().clientMs();
        if (tunnelMs > 0) {
            return tunnelMs;
        }
        return serverMs > 0 && clientMs > 0
                ? Math.min(serverMs, clientMs)
                : Math.max(serverMs, clientMs);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        try {
            begin(ctx);
        } catch (RuntimeException | Error bug) { // Netty would only remove this handler
            exceptionCaught(ctx, bug);
        }
    }

    private void begin(ChannelHandlerContext ctx) {
        client.attach(ctx);
        backend.sessions().increment();
        LiveSessions.of(session).add(this);
        advance();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ended) {
            bytes.release();
            return;
        }
        client.received(bytes);
        advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        regulateReading();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            client.endInput();
            advance();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        shutDown(ErrorKind.CLIENT_ABORTED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        PipelineErrors.report(ctx, cause);
        shutDown(ErrorKind.CLIENT_ABORTED);
    }

    /** Offers the input to the relay, and executes its effects. */
    void advance() {
        if (ended) {
            return;
        }
        boolean processed = false;
        try {
            process();
            processed = true;
        } finally {
            if (!processed) {
                // After a bug, the same input must not be offered again.
                terminate();
            }
        }
        effects.write(client, server);
        long delayMs = effects.takeConnectDelayMs();
        boolean connecting = delayMs >= 0 || dispatch.isInProgress();
        if (ended
                || effects.isClosing()
                || (client.inputEnded() && client.bufferedBytes() == 0 && !connecting)) {
            finish();
            return;
        }
        byteAccounting.progress(stream);
        loop.armIn(idleDeadline, client.inputEnded() ? LINGER_MS : idleMs);
        if (delayMs >= 0) {
            releaseServer();
            loop.armIn(connectDeadline, delayMs);
        }
        regulateReading();
        if (delayMs == 0) {
            connect();
        }
    }

    private void process() {
        ByteBuffer fromClient = inputOf(client);
        ByteBuffer fromServer = inputOf(server);
        relay.process(fromClient, fromServer);
        client.keepLast(fromClient.remaining());
        if (server != null) {
            server.keepLast(fromServer.remaining());
        }
    }

    private ByteBuffer inputOf(@Nullable TcpEnd end) {
        ByteBuf input = end == null ? null : end.input();
        return input == null ? noInput : input.nioBuffer();
    }

    void regulateReading() {
        if (!ended) {
            regulate(client, server == null || server.isWritable());
            if (server != null) {
                regulate(server, client.isWritable());
            }
        }
    }

    private void regulate(TcpEnd end, boolean otherIsWritable) {
        if (otherIsWritable && end.bufferedBytes() < relay.maxBufferedBytes()) {
            end.resumeReading();
        } else {
            end.pauseReading();
        }
    }

    private void connect() {
        dispatch.start(backend);
    }

    @Override
    public void dial(ServerRuntime target) {
        target.count(loop.index(), Counter.CONNECTS);
        dialled = new RelayServerEnd(this, PROTOCOL, target, loop);
        session.dialer().open(target, stream, dialled);
    }

    @Override
    public void abandonDial() {
        RelayServerEnd dropped = dialled;
        dialled = null;
        server = null;
        if (dropped != null) {
            dropped.abandon(LINGER_MS);
        }
    }

    private void releaseServer() {
        abandonDial();
        dispatch.release();
    }

    @Override
    public void unreachable(ErrorKind failure) {
        failure.record(stream);
        relay.noServer();
        advance();
    }

    @Override
    public long waitingBytes() {
        return session.bufferBytes();
    }

    @Override
    public void fillKey(BackendRuntime target, ServerRequest serverRequest) {
        BalancingKey.fill(target.part().balance(), stream, serverRequest);
    }

    void serverFailed(Throwable cause) {
        abandonDial();
        FailedHandshake.record(cause, stream);
        dispatch.connectFailed(ErrorKind.CONNECT_FAILED);
    }

    void serverEstablished(RelayServerEnd established) {
        dispatch.connected();
        server = established.end();
        if (backend.part().pgsqlSecure()) {
            effects.recordCertificate(server);
        }
        stream.serverConnected(true);
        relay.serverConnected(established.isConfidential());
        advance();
    }

    void serverLost() {
        releaseServer();
        relay.serverLost();
        advance();
    }

    @Override
    public void reselectIfAwaiting(ServerRuntime lost) {
        if (server != null && lost.continues(dispatch.server())) {
            relay.serverLeaving();
            advance();
        } else {
            dispatch.reselectIfAwaiting(lost);
        }
    }

    @Override
    public void shutDownIfOn(ServerRuntime lost, ErrorKind reason) {
        if (!lost.continues(dispatch.server())) {
            return;
        }
        if (reason != ErrorKind.SERVER_WENT_DOWN) {
            shutDown(reason);
        } else if (server != null) {
            serverLost();
        } else {
            dispatch.reselectIfAwaiting(lost);
        }
    }

    @Override
    public EntryPoint entryPoint() {
        return entryPoint;
    }

    @Override
    public long number() {
        return stream.metrics().requestCounter();
    }

    @Override
    public SessionView view() {
        long leftMs = loop.remainingMs(idleDeadline);
        return SessionView.of(
                stream,
                dispatch,
                client.view(stream.metrics().bytesFromClient(), leftMs),
                server == null
                        ? SessionView.Side.NONE
                        : server.view(stream.metrics().bytesToClient(), leftMs));
    }

    @Override
    public void endWhenIdle() {
        // Like any TCP session, it lasts until the hard stop.
    }

    @Override
    public void terminate() {
        shutDown(ErrorKind.KILLED);
    }

    @Override
    public void shutDown(ErrorKind reason) {
        if (!ended) {
            reason.record(stream);
            finish();
        }
    }

    private void finish() {
        if (ended) {
            return;
        }
        ended = true;
        relay.closed();
        effects.write(null, null);
        LiveSessions.of(session).remove(this);
        loop.forget(idleDeadline);
        loop.forget(connectDeadline);
        stream.timers().ended(loop.nowNs());
        byteAccounting.close(stream);
        abandonDial();
        dispatch.close();
        backend.sessions().decrement();
        session.services().log(stream);
        client.closeAfterFlush(Math.max(LINGER_MS, idleMs));
        stream.close();
        entryPoint.releaseSlot();
    }
}
