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
 * A client's connection: reads one request after the other and has its {@link Exchange} answer it.
 *
 * <pre>
 *  IDLE --first byte--> HEAD --head complete--> EXCHANGE --answered--> IDLE
 *    |                    |                        |
 *    +--------------------+--------> CLOSING <-----+
 * </pre>
 *
 * <p>While an exchange runs, what the client sends beyond its request waits in {@link #input}, at
 * most about one buffer; then reading pauses.
 */
public final class ClientConnection extends ChannelInboundHandlerAdapter implements LiveSession {

    /** How long a closing connection is read from, so that a reset does not destroy the answer. */
    private static final long LINGER_MS = 1_000;

    private enum Phase {
        /** Nothing of a request has come. */
        IDLE,
        /** Some of a request's head has come. */
        HEAD,
        /** A request is being answered. */
        EXCHANGE,
        /** The last answer is on its way out; input is thrown away. */
        CLOSING,
        /** Over. */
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

    /** What the client had not taken of the last answer when its time was last over. */
    private long untakenBytes;

    /** The handshakes before HTTP are over. */
    private boolean greeted;

    private @Nullable MinimumRate minimumRate;
    private final PrivateConnections privateConnections = new PrivateConnections();

    private final Multiplexing http2;

    /** The connection whose HTTP/2 streams this serves; null when it is its own. */
    private final @Nullable Stream carrier;

    /**
     * @param entrance where the connection was accepted; its place there is taken
     * @param http2 gets the connection if the client speaks HTTP/2
     */
    public ClientConnection(Entrance entrance, Multiplexing http2) {
        this(entrance, http2, null, new ClientSession(entrance.session().world()));
    }

    /**
     * Serves streams of HTTP/2 one after the other, each in the form of an HTTP/1.1 exchange.
     *
     * @param carrier the connection's facts; it outlives the stream
     */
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

    /** Makes all that depends on the configuration. */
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

    /** Tells about a connection that ends before its handshakes do. */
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

    /** A client that has finished sending still gets the end of its last answer. */
    private void closeWhenTaken() {
        if (requests > 0 && pendingBytes() > 0) {
            closeAfterFlush();
        } else {
            abort();
        }
    }

    /** The connection is broken in both directions. */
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
            // Or a client that pipelines and does not read would have all its answers kept.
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

    /**
     * A reload has happened since the last request: this one is answered by the new configuration.
     */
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

    /** The exchange is over and logged. */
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

    /** Before the first byte of a request. */
    private void armForRequest() {
        Timeouts timeouts = timeouts();
        long requestMs =
                timeouts.httpRequestMs() > 0 ? timeouts.httpRequestMs() : timeouts.clientMs();
        boolean kept = requests > 0 && timeouts.httpKeepAliveMs() > 0;
        loop.armIn(deadline, kept ? timeouts.httpKeepAliveMs() : requestMs);
    }

    /** The client has to do something within {@code timeout client}, or a tunnel's. */
    void arm(long durationMs) {
        loop.armIn(deadline, durationMs);
    }

    void disarm() {
        loop.disarm(deadline);
    }

    /** Sets the rate that the client has to keep for this request, null for none. */
    void requireRate(HttpAction.@Nullable SetMinRate rate) {
        if (rate != null && minimumRate == null) {
            minimumRate = new MinimumRate(loop, this);
            context().pipeline().addBefore(context().name(), null, minimumRate);
        }
        if (minimumRate != null) {
            minimumRate.require(rate);
        }
    }

    /** Whether nothing but the client keeps the request's body from going on. */
    boolean owesBody() {
        return reading && phase == Phase.EXCHANGE && exchange().awaitsBody();
    }

    void sendsTooSlowly() {
        exchange().clientTimedOut();
    }

    /** The reset frees what the kernel holds for it. */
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
            // Not idle yet: for the end of an answer it has "timeout client", as for the rest.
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

    /** Whether the present request has to be its last. */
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

    /** Bytes handed over and not yet taken by the kernel. */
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

    /** Says that nothing more comes, after what was written; the client may go on sending. */
    void finishSending() {
        afterFlush(EndOfOutput::send);
    }

    private void afterFlush(Consumer<Channel> action) {
        ChannelFuture last = context().writeAndFlush(Unpooled.EMPTY_BUFFER);
        last.addListener(_ -> action.accept(last.channel()));
    }

    // ---- the end

    /**
     * Closes when all is written. Where the client may still be sending, it is read from for a
     * while: closing with unread input would make the kernel send a reset.
     */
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
        // A client does not send its first request again, and that may be on its way.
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

    /** Closes at once; what the kernel does not take is lost. */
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

    /** Closes after what was written, though it is not all: the framing tells the client. */
    void closeCut() {
        closeAfterFlush();
    }

    /** Ends with a reset, as for a message cut short that a normal end would make look whole. */
    void reset() {
        if (phase != Phase.CLOSED) {
            Connections.resetOnClose(channel());
            abort();
        }
    }

    /** Ends a stream of HTTP/2 whose request is malformed. */
    void resetMalformed() {
        phase = Phase.CLOSING;
        ChannelFuture _ = context().write(EndOfOutput.MALFORMED);
        abort();
    }
}
