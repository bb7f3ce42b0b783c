package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.Arrival;
import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.listener.HandshakeError;
import io.aplomb.balancer.listener.HttpUpgrade;
import io.aplomb.balancer.listener.Input;
import io.aplomb.balancer.listener.LiveSession;
import io.aplomb.balancer.listener.LiveSessions;
import io.aplomb.balancer.listener.ProxyHeader;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.protocol.http2.BadRequest;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.ClientSession;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Faults;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.Output;
import io.aplomb.balancer.transport.TcpSockets;
import io.aplomb.base.Check;
import io.aplomb.http.Compliance;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handler of a client's HTTP/1 connection. Reads requests in sequence and passes each to an {@link Exchange}. Confined to one event loop.
 *
 * <pre>
 *  IDLE --first byte--> HEAD --head complete--> EXCHANGE --answered--> IDLE
 *    |                    |                        |
 *    +--------------------+--------> CLOSING <-----+
 * </pre>
 *
 * <p>During an exchange, bytes that follow the request accumulate in {@link #input}. Reading pauses
 * at about one buffer.
 */
public final class ClientConnection extends ChannelInboundHandlerAdapter implements LiveSession {

    /** How long a closing connection is drained, so that a TCP reset does not destroy the response. */
    private static final long LINGER_MS = 1_000;

    private enum Phase {
        /** No byte of a request has arrived. */
        IDLE,
        /** Part of a request head has arrived. */
        HEAD,
        /** A request is being answered. */
        EXCHANGE,
        /** The last response is being sent; input is discarded. */
        CLOSING,
        /** The connection is closed. */
        CLOSED
    }

    private final Loop loop;
    private Entrance entrance;
    private HeadParser parser;
    private final ExchangeLoan loan;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    timeIsOver();
                }
            };

    private @Nullable Output output;
    private Phase phase = Phase.IDLE;
    private @Nullable ByteBuf input;
    private boolean inputEnded;
    private boolean reading = true;
    private boolean advancing;
    private boolean ackDelayed;
    private int requests;
    private boolean leaving;

    /** Unsent bytes of the last response at the previous timeout. */
    private long untakenBytes;

    /** Whether the handshakes that precede HTTP are complete. */
    private boolean greeted;

    private @Nullable MinimumRate minimumRate;
    private final PrivateConnections privateConnections = new PrivateConnections();

    private final Multiplexing http2;

    /** The HTTP/2 connection whose streams this handler serves, or null for HTTP/1. */
    private final @Nullable Stream carrier;

    /** Creates the handler of an accepted connection. @param entrance the entry point at which the connection holds a slot @param http2 takes over the connection if the client uses HTTP/2 */
    public ClientConnection(Entrance entrance, Multiplexing http2) {
        this(entrance, http2, null, new ClientSession(entrance.session().world()));
    }

    /** Creates a handler that serves HTTP/2 streams in sequence, each as an HTTP/1.1 exchange. @param carrier the state of the HTTP/2 connection, which outlives the stream */
    public static ClientConnection ofStream(Entrance entrance, Stream carrier) {
        ClientSession own = new ClientSession(entrance.session().world());
        return new ClientConnection(entrance, Multiplexing.NEVER, carrier, own);
    }

    /** Takes a connection over from TCP mode. */
    public static void upgrade(HttpUpgrade from, Multiplexing http2) {
        ClientConnection connection =
                new ClientConnection(from.entrance(), http2, null, from.stream().session());
        connection.loan.goOn(from);
        connection.greeted = true;
        connection.input = from.read();
        from.former().pipeline().replace(from.former().handler(), null, connection);
        if (from.http2() || connection.speaksHttp2()) {
            connection.giveUpToHttp2();
            return;
        }
        connection.armForRequest();
        connection.advance();
        connection.flush();
        if (from.inputEnded()) {
            connection.endOfInput();
        }
    }

    private ClientConnection(
            Entrance entrance,
            Multiplexing http2,
            @Nullable Stream carrier,
            ClientSession session) {
        this.http2 = http2;
        this.carrier = carrier;
        this.ackDelayed = carrier == null && entrance.delaysFirstAck();
        this.loop = entrance.session().loop();
        this.loan = new ExchangeLoan(this, session);
        configure(entrance);
    }

    /** Initializes everything that depends on the configuration. */
    private void configure(Entrance entrance) {
        HeadLimits limits = entrance.session().headLimits();
        this.entrance = entrance;
        boolean relaxed = entrance.frontend().config().http().acceptInvalidRequest();
        Compliance compliance = relaxed ? Compliance.RELAXED : Compliance.STRICT;
        this.parser =
                carrier == null
                        ? HeadParser.ofRequests(limits, compliance)
                        : HeadParser.ofTranslatedRequests(limits, compliance);
    }

    private Exchange exchange() {
        return loan.exchange();
    }

    private Stream stream() {
        return exchange().stream();
    }

    private UnfinishedRequest unfinished() {
        return new UnfinishedRequest(exchange());
    }

    // ---- channel events

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        output = new Output(ctx);
        LiveSessions.of(entrance.session()).add(this);
        if (greeted) {
            return;
        }
        if (carrier != null) {
            greeted = true;
            stream().openWithin(entrance.listener(), carrier);
        } else if (Arrival.begin(ctx, entrance, stream())) {
            loop.armIn(deadline, timeouts().clientMs());
        } else {
            abort();
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (Arrival.complete(ctx, stream())) {
            greeted = true;
            if (speaksHttp2()) {
                giveUpToHttp2();
            } else {
                armForRequest();
            }
        } else {
            abort();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (phase == Phase.CLOSING || phase == Phase.CLOSED) {
            bytes.release();
            return;
        }
        count(Counter.H1_BYTES_IN, bytes);
        input = Input.append(input, bytes);
        advance();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (ackDelayed) {
            ackDelayed = false;
            if (requests == 0 || (phase == Phase.EXCHANGE && exchange().awaitsBody())) {
                TcpSockets.acknowledgeNow(ctx.channel());
            }
        }
        if (phase == Phase.EXCHANGE) {
            exchange().clientReadComplete();
        }
        flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (phase == Phase.EXCHANGE && ctx.channel().isWritable()) {
            exchange().clientWritable();
        } else if (phase == Phase.IDLE && !reading && ctx.channel().isWritable()) {
            resumeReading();
            advance();
            flush();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            endOfInput();
        } else if (event instanceof ProxyHeader header) {
            header.applyTo(loan.session().client());
        } else if (event instanceof HandshakeError error) {
            loan.session().client().error(error.code(), error.text());
        } else if (event instanceof BadRequest how && phase == Phase.IDLE) {
            unfinished().withheld(how);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        handshakeFailed(Arrival.Ending.CLOSED);
        gone();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        Faults.report(cause);
        handshakeFailed(Arrival.Ending.BROKEN);
        gone();
    }

    /** Reports a connection that ends during its handshakes. */
    private void handshakeFailed(Arrival.Ending ending) {
        if (!greeted && phase == Phase.IDLE && output != null) {
            Arrival.failed(context(), entrance, stream(), ending);
        }
    }

    private void endOfInput() {
        if (inputEnded) {
            return;
        }
        inputEnded = true;
        switch (phase) {
            case IDLE -> {
                handshakeFailed(Arrival.Ending.CLOSED);
                if (greeted && requests == 0) {
                    unfinished().ended();
                } else {
                    closeWhenTaken();
                }
            }
            case HEAD -> unfinished().ended();
            case EXCHANGE -> exchange().clientEnded();
            case CLOSING -> closeWhenTaken();
            case CLOSED -> {}
        }
    }

    /** Closes after the last response is sent, since a half-closed client can still read it. */
    private void closeWhenTaken() {
        if (requests > 0 && pendingBytes() > 0) {
            closeAfterFlush();
        } else {
            abort();
        }
    }

    /** Handles a connection that is broken in both directions. */
    private void gone() {
        inputEnded = true;
        switch (phase) {
            case IDLE, CLOSING -> abort();
            case HEAD -> {
                unfinished().aborted();
                abort();
            }
            case EXCHANGE -> {
                exchange().clientGone();
                abort();
            }
            case CLOSED -> {}
        }
    }

    // ---- requests

    private void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            boolean more = true;
            while (more) {
                more =
                        switch (phase) {
                            case IDLE -> beginHead();
                            case HEAD -> readHead();
                            case EXCHANGE -> {
                                exchange().clientRead();
                                yield phase == Phase.IDLE;
                            }
                            case CLOSING, CLOSED -> false;
                        };
            }
        } finally {
            advancing = false;
        }
    }

    private boolean beginHead() {
        releaseConsumedInput();
        if (input == null) {
            return false;
        }
        if (requests > 0 && !isWritable()) {
            // Otherwise responses would pile up for a client that pipelines and does not read.
            pauseReading();
            return false;
        }
        takeNewestConfiguration();
        if (carrier != null) {
            stream().timers().accepted(stream().wallClockUs(), loop.nowNs());
        }
        stream().timers().firstByte(loop.nowNs());
        phase = Phase.HEAD;
        Timeouts timeouts = timeouts();
        if (requests > 0 && timeouts.httpRequestMs() > 0) {
            loop.armIn(deadline, timeouts.httpRequestMs());
        }
        return true;
    }

    /** Switches to the newest configuration if a reload has happened since the last request. */
    private void takeNewestConfiguration() {
        Entrance newest = entrance.newest();
        if (newest != entrance) {
            entrance.left();
            configure(newest);
            loan.followReload();
            newest.taken();
        }
    }

    private boolean readHead() {
        ByteBuf bytes = input;
        if (bytes == null) {
            return false;
        }
        HttpHead requestHead = stream().requestBuffer();
        switch (parser.parse(bytes, requestHead)) {
            case NEED_MORE -> {
                if (timeouts().httpRequestMs() == 0) {
                    loop.armIn(deadline, timeouts().clientMs());
                }
                if (inputEnded) {
                    closeAfterFlush();
                }
                return false;
            }
            case ERROR -> {
                boolean fresh = requests == 0 && http2 != Multiplexing.NEVER;
                if (fresh
                        && Http2Signs.isPreface(entrance, loan.session().client(), parser, bytes)) {
                    giveUpToHttp2();
                    return false;
                }
                MalformedHeads.capture(stream(), null, parser, bytes);
                unfinished().malformed(parser.violation());
            }
            case COMPLETE -> {
                int refusal = exchange().upload().admit(requestHead, bytes, stream());
                if (refusal != 0) {
                    unfinished().refused(refusal);
                    return false;
                }
                loop.disarm(deadline);
                phase = Phase.EXCHANGE;
                requests++;
                exchange().begin(carrier == null && requests == 1);
                releaseConsumedInput();
            }
        }
        return phase == Phase.IDLE;
    }

    private boolean speaksHttp2() {
        return http2 != Multiplexing.NEVER
                && Http2Signs.isAgreed(entrance, loan.session().client());
    }

    private void giveUpToHttp2() {
        ChannelHandlerContext former = context();
        ByteBuf read = input;
        input = null;
        phase = Phase.CLOSED;
        LiveSessions.of(entrance.session()).remove(this);
        loop.forget(deadline);
        http2.takeOver(former, entrance, loan.takeStream(), read);
    }

    /** Called when the exchange has ended and been logged. */
    void exchangeDone(boolean keep) {
        if (phase == Phase.CLOSED) {
            return;
        }
        untakenBytes = 0;
        boolean lastOne = !keep || (inputEnded && bufferedBytes() == 0) || output().isRemoved();
        loan.requestOver(lastOne);
        if (lastOne) {
            closeAfterFlush();
            return;
        }
        phase = Phase.IDLE;
        resumeReading();
        if (carrier == null) {
            armForRequest();
        } else {
            dropInput();
            write(EndOfOutput.REUSABLE);
            loop.armIn(deadline, LINGER_MS);
        }
        if (!advancing) {
            flush();
            if (input != null) {
                advance();
            }
        }
    }

    // ---- time

    private Timeouts timeouts() {
        return entrance.frontend().config().timeouts();
    }

    /** Arms the timeout for the first byte of a request. */
    private void armForRequest() {
        Timeouts timeouts = timeouts();
        long requestMs =
                timeouts.httpRequestMs() > 0 ? timeouts.httpRequestMs() : timeouts.clientMs();
        boolean kept = requests > 0 && timeouts.httpKeepAliveMs() > 0;
        loop.armIn(deadline, kept ? timeouts.httpKeepAliveMs() : requestMs);
    }

    /** Arms the client's inactivity timeout ({@code timeout client} or {@code timeout tunnel}). */
    void arm(long durationMs) {
        loop.armIn(deadline, durationMs);
    }

    void disarm() {
        loop.disarm(deadline);
    }

    /** Sets the minimum transfer rate for this request; null disables it. */
    void requireRate(HttpAction.@Nullable SetMinRate rate) {
        if (rate != null && minimumRate == null) {
            minimumRate = new MinimumRate(loop, this);
            context().pipeline().addBefore(context().name(), null, minimumRate);
        }
        if (minimumRate != null) {
            minimumRate.require(rate);
        }
    }

    /** Returns whether the request body is waiting only for the client. */
    boolean owesBody() {
        return reading && phase == Phase.EXCHANGE && exchange().awaitsBody();
    }

    void sendsTooSlowly() {
        exchange().clientTimedOut();
    }

    /** Resets the connection, which frees the data that the kernel has queued for it. */
    void readsTooSlowly() {
        Connections.resetOnClose(channel());
        exchange().clientTimedOut();
        gone();
    }

    private void timeIsOver() {
        long pending =
                requests > 0 && (phase == Phase.IDLE || phase == Phase.CLOSING)
                        ? pendingBytes()
                        : 0;
        if (pending > 0 && pending != untakenBytes) {
            // Not idle yet: "timeout client" also applies to the end of a response.
            untakenBytes = pending;
            loop.armIn(deadline, Math.max(LINGER_MS, timeouts().clientMs()));
            return;
        }
        switch (phase) {
            case IDLE -> {
                if (requests > 0 || !greeted) {
                    handshakeFailed(Arrival.Ending.TIMEOUT);
                    abort();
                } else {
                    unfinished().timedOut(false);
                }
            }
            case HEAD -> unfinished().timedOut(true);
            case EXCHANGE -> exchange().clientTimedOut();
            case CLOSING -> abort();
            case CLOSED -> {}
        }
    }

    // ---- input

    @Nullable ByteBuf input() {
        return input;
    }

    boolean inputEnded() {
        return inputEnded;
    }

    @Override
    public Entrance entrance() {
        return entrance;
    }

    /** Returns whether the connection must close after the current request. */
    boolean isUnwanted() {
        return leaving || entrance.isClosed();
    }

    int bufferedBytes() {
        return input == null ? 0 : input.readableBytes();
    }

    void releaseConsumedInput() {
        if (input != null && !input.isReadable()) {
            input.release();
            input = null;
        }
    }

    void pauseReading() {
        if (reading) {
            reading = false;
            channel().config().setAutoRead(false);
        }
    }

    void resumeReading() {
        if (!reading && phase != Phase.CLOSED) {
            reading = true;
            channel().config().setAutoRead(true);
        }
    }

    PrivateConnections privateConnections() {
        return carrier == null ? privateConnections : PrivateConnections.of(channel().parent());
    }

    // ---- output

    Channel channel() {
        return output().channel();
    }

    Output output() {
        return Check.present(output, "pipeline");
    }

    private ChannelHandlerContext context() {
        return output().context();
    }

    boolean isWritable() {
        return channel().isWritable();
    }

    /** Returns the number of bytes written but not yet accepted by the kernel. */
    long pendingBytes() {
        return output().unsentBytes();
    }

    private void count(Counter counter, Object message) {
        if (carrier == null && message instanceof ByteBuf bytes) {
            entrance.frontend().counters().add(loop.index(), counter, bytes.readableBytes());
        }
    }

    void write(Object message) {
        count(Counter.H1_BYTES_OUT, message);
        output().write(message, loop);
    }

    void flush() {
        output().flushSoon(loop);
    }

    /** Shuts down the output after pending writes. The client may continue sending. */
    void finishSending() {
        afterFlush(EndOfOutput::send);
    }

    private void afterFlush(Consumer<Channel> action) {
        ChannelFuture last = context().writeAndFlush(Unpooled.EMPTY_BUFFER);
        last.addListener(_ -> action.accept(last.channel()));
    }

    // ---- closing

    /** Closes after pending writes. If the client may still be sending, drains its input for a while, because closing with unread input makes the kernel send a reset. */
    private void closeAfterFlush() {
        boolean maySend = !inputEnded && (bufferedBytes() > 0 || !loan.isThrough());
        dropInput();
        phase = Phase.CLOSING;
        long patienceMs = maySend ? LINGER_MS : timeouts().clientMs();
        loop.armIn(deadline, patienceMs > 0 ? patienceMs : LINGER_MS);
        if (carrier != null) {
            EndOfOutput.send(channel());
            afterFlush(_ -> abort());
        } else if (maySend) {
            loan.session().tracked().endSession();
            resumeReading();
            finishSending();
        } else {
            TcpSockets.flushLast(context()).addListener(_ -> abort());
        }
    }

    private void dropInput() {
        if (input != null) {
            input.release();
            input = null;
        }
    }

    @Override
    public void endWhenIdle() {
        leaving = true;
        // The first request may already be in flight, and a client would not retry it.
        if (phase == Phase.IDLE
                && requests > 0
                && !entrance.frontend().config().http().idleCloseOnResponse()) {
            closeAfterFlush();
        }
    }

    @Override
    public long number() {
        return phase == Phase.EXCHANGE ? exchange().number() : -1;
    }

    @Override
    public @Nullable SessionView view() {
        return phase == Phase.EXCHANGE
                ? exchange()
                        .view(
                                SessionView.Side.of(
                                        channel(),
                                        bufferedBytes(),
                                        stream().figures().bytesFromClient(),
                                        loop.leftMs(deadline)))
                : null;
    }

    @Override
    public void shutDownIfOn(ServerRuntime server, ErrorKind reason) {
        if (phase == Phase.EXCHANGE && server.continues(stream().serverRuntime())) {
            exchange().shutDown(reason);
        }
    }

    @Override
    public void shutDown(ErrorKind reason) {
        if (phase == Phase.EXCHANGE) {
            exchange().shutDown(reason);
        } else {
            abort();
        }
    }

    @Override
    public void cut() {
        if (phase == Phase.EXCHANGE) {
            exchange().cut();
        } else {
            abort();
        }
    }

    /** Closes immediately, discarding data that the kernel does not accept. */
    void abort() {
        if (phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.CLOSED;
        LiveSessions.of(entrance.session()).remove(this);
        loop.forget(deadline);
        dropInput();
        loan.close();
        privateConnections.close();
        entrance.left();
        if (output != null) {
            ChannelFuture _ = context().flush().close();
        }
    }

    /** Closes after writing a truncated response, whose framing reveals the truncation to the client. */
    void closeCut() {
        closeAfterFlush();
    }

    /** Closes with a reset, for a truncated message that a normal close would make look complete. */
    void reset() {
        if (phase != Phase.CLOSED) {
            Connections.resetOnClose(channel());
            abort();
        }
    }

    /** Resets an HTTP/2 stream whose request is malformed. */
    void resetMalformed() {
        phase = Phase.CLOSING;
        ChannelFuture _ = context().write(EndOfOutput.MALFORMED);
        abort();
    }
}
