package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.balancer.listener.Input;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.protocol.fastcgi.FastCgiHandler;
import io.aplomb.balancer.protocol.fastcgi.FastCgiRequest;
import io.aplomb.balancer.protocol.http2.StreamChannel;
import io.aplomb.balancer.protocol.http2.StreamRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.Faults;
import io.aplomb.balancer.transport.KernelFigures;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.Output;
import io.aplomb.balancer.upstream.ServerHandler;
import io.aplomb.base.Check;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a server: in use by one exchange, or idle in the {@link ServerPool}. On its loop.
 */
final class ServerConnection extends ServerHandler {

    private ServerRuntime server;
    private final @Nullable String sharingKey;

    /** Its addresses and TLS: asked of the channel once, not for each request. */
    private @Nullable StreamConnection description;

    private @Nullable Output output;
    private @Nullable Exchange exchange;

    /** That of its loop, which counts it. */
    private ServerPool pool;

    /** An exchange has it, and it may go to the pool afterwards. */
    private boolean inUse;

    private boolean pooled;

    /** Response bytes read and not yet forwarded. */
    private @Nullable ByteBuf input;

    private boolean connected;
    private boolean inputEnded;
    private boolean closed;
    private boolean finishing;
    private boolean reading = true;

    /** Requests sent on it so far. */
    private int requests;

    /**
     * What the server had acknowledged before the present request; 0 where that can prove nothing.
     */
    private long acknowledgedBefore;

    /** Only the client connection that opened it may use it. */
    private boolean isPrivate;

    /** The server knows its client by it (NTLM, Negotiate). */
    private boolean authenticated;

    /** Speaks to the server where that does not speak HTTP/1.1. */
    private @Nullable FastCgiHandler interpreter;

    ServerConnection(ServerPool pool, @Nullable String sharingKey, Exchange exchange) {
        this.server = pool.server();
        this.sharingKey = sharingKey;
        this.pool = pool;
        borrow(exchange);
    }

    ServerRuntime server() {
        return server;
    }

    @Nullable String sharingKey() {
        return sharingKey;
    }

    int requests() {
        return requests;
    }

    /** Whether the server has shown that it takes a second request on it. */
    boolean isProven() {
        return requests > 1;
    }

    void countRequest() {
        requests++;
    }

    boolean isPrivate() {
        return isPrivate;
    }

    void makePrivate() {
        isPrivate = true;
        endUse();
    }

    void bindToClient() {
        authenticated = true;
        makePrivate();
    }

    /**
     * An idle private connection outlives its server's configuration only where a new one could not
     * take its place.
     */
    void followReload() {
        if (!server.backendRuntime().isRetired()) {
            return;
        }
        ServerRuntime heir = server.newest();
        if (authenticated && !heir.backendRuntime().isRetired() && heir.isReachedAs(server)) {
            server = heir;
            pool = ServerPool.of(heir, loop());
        } else {
            close();
        }
    }

    @Nullable ByteBuf input() {
        return input;
    }

    boolean inputEnded() {
        return inputEnded;
    }

    /**
     * Whether the server has ended it, and cannot have acted on the request. A FIN acknowledges all
     * that had arrived, and who has closed takes up no further request (RFC 9112 section 9.6). A
     * reset proves nothing: it may overtake a delayed acknowledgement.
     */
    boolean isUnprocessed() {
        return StreamChannel.isUnprocessed(channel())
                || (inputEnded
                        && acknowledgedBefore > 0
                        && acknowledgedBefore == KernelFigures.acknowledgedBytes(channel()));
    }

    /** Whether it is one stream of an HTTP/2 connection, for one request. */
    boolean isStream() {
        return output != null && channel() instanceof StreamChannel;
    }

    /** Whether it can carry another request as far as the connection itself tells. */
    boolean isUsable() {
        return isQuiet() && !isStream();
    }

    /** Whether it is open both ways and has nothing unread. */
    boolean isQuiet() {
        return connected && !closed && !inputEnded && input == null;
    }

    Channel channel() {
        return output().channel();
    }

    Output output() {
        return Check.present(output, "pipeline");
    }

    private ChannelHandlerContext context() {
        return output().context();
    }

    /** Fills in its addresses. */
    void describe(StreamConnection facts) {
        if (description == null) {
            description = describeChannel();
        }
        facts.copy(description);
    }

    private StreamConnection describeChannel() {
        Channel channel = channel();
        SocketAddress local = channel.localAddress();
        SocketAddress remote = channel.remoteAddress();
        StreamConnection facts = new StreamConnection();
        facts.open(
                Addresses.ipOf(local),
                Addresses.portOf(local),
                Addresses.ipOf(remote),
                Addresses.portOf(remote),
                isStream() ? 2 : 1);
        facts.tls(TlsSessionFacts.of(channel));
        facts.tcp(() -> KernelFigures.of(channel));
        return facts;
    }

    /** What is shown of it beside a stream's figures. */
    SessionView.Side view(Stream stream, long leftMs) {
        return output == null
                ? SessionView.Side.NONE
                : SessionView.Side.of(
                        channel(),
                        input == null ? 0 : input.readableBytes(),
                        stream.figures().bytesToClient(),
                        leftMs);
    }

    /** An exchange takes it. */
    void borrow(Exchange borrower) {
        exchange = borrower;
        if (!isPrivate) {
            inUse = true;
            pool.useBegins();
        }
    }

    /** The exchange is through with it; it stays open. */
    void giveBack() {
        detach();
        resumeReading();
    }

    /** Waits for any client's request, or ends where enough others do. */
    void enterPool() {
        pooled = !server.backendRuntime().isRetired() && pool.offer(this);
        if (!pooled) {
            close();
        }
    }

    void leavePool() {
        if (pooled) {
            pooled = false;
            pool.remove(this);
        }
    }

    /**
     * Changes its loop, while it is neither in use nor in a pool.
     *
     * @param then gets it on the new loop, or null if it has ended on the way
     */
    void moveTo(ServerPool heir, Consumer<@Nullable ServerConnection> then) {
        channel()
                .deregister()
                .addListener(
                        _ -> {
                            Runnable next =
                                    isUsable()
                                            ? () -> arriveAt(heir, then)
                                            : () -> then.accept(null);
                            heir.loop().execute(next);
                        });
    }

    private void arriveAt(ServerPool heir, Consumer<@Nullable ServerConnection> then) {
        pool = heir;
        loop().executor()
                .register(channel())
                .addListener(done -> then.accept(done.isSuccess() && isUsable() ? this : null));
    }

    /** What is written and read goes through a handler; before it is dialled. */
    void speakThrough(FastCgiHandler handler) {
        interpreter = handler;
    }

    /** Rules see a response as an application has made it. */
    void beforeRules(HttpHead response) {
        if (interpreter != null && interpreter.hasAddedFraming()) {
            MessageHeads.removeFraming(response);
        }
    }

    /** Adds what an application leaves to its web server: RFC 3875 section 6.2.1. */
    void afterRules(HttpHead response, Stream stream) {
        if (interpreter == null) {
            return;
        }
        if (!response.contains(FieldName.DATE)) {
            long nowS = TimeUnit.MICROSECONDS.toSeconds(stream.world().wallClockUs());
            response.add(FieldName.DATE, HttpDate.imfFixdate(nowS));
        }
        if (interpreter.hasAddedFraming()) {
            Framing.restoreFields(response);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        output = new Output(ctx);
        if (interpreter != null) {
            ctx.pipeline().addBefore(ctx.name(), null, interpreter);
        }
    }

    @Override
    public boolean isWanted() {
        return !closed;
    }

    @Override
    public void established() {
        if (closed) {
            // Given up while it waited for a stream of HTTP/2, when there was nothing to close yet.
            ChannelFuture _ = context().close();
            return;
        }
        connected = true;
        if (exchange != null) {
            exchange.serverEstablished();
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (closed) {
            return;
        }
        closed = true;
        Exchange owner = exchange;
        detach();
        if (owner != null) {
            owner.serverFailed(cause);
        }
    }

    private void detach() {
        exchange = null;
        endUse();
    }

    private void endUse() {
        if (inUse) {
            inUse = false;
            pool.useEnds();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (exchange == null || closed) {
            // An idle server has nothing to say: whatever it is, no request may be answered by it.
            bytes.release();
            close();
            return;
        }
        count(Counter.H1_BYTES_IN, bytes);
        input = Input.append(input, bytes);
        exchange.serverRead();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.serverReadComplete();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (exchange != null && ctx.channel().isWritable()) {
            exchange.serverWritable();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ended();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ended();
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        // Nothing more comes and nothing can be sent.
        Faults.report(cause);
        acknowledgedBefore = 0;
        if (!connected) {
            failed(cause);
            return;
        }
        if (exchange != null) {
            exchange.serverBroke(cause);
        }
        ended();
        close();
    }

    private void ended() {
        if (inputEnded || !connected) {
            return;
        }
        inputEnded = true;
        if (exchange != null) {
            exchange.serverEnded();
        } else {
            close();
        }
    }

    /** Consumed input is released at once, so that an idle connection holds no buffer. */
    void releaseConsumedInput() {
        if (input != null && !input.isReadable()) {
            input.release();
            input = null;
        }
    }

    boolean isWritable() {
        return channel().isWritable();
    }

    private void count(Counter counter, ByteBuf bytes) {
        if (interpreter == null && !isStream()) {
            server.backendRuntime().counters().add(loop().index(), counter, bytes.readableBytes());
        }
    }

    void write(ByteBuf bytes) {
        count(Counter.H1_BYTES_OUT, bytes);
        send(bytes);
    }

    /** Sends the head of a request, or what stands for it where an application is asked. */
    void begin(HttpHead head, Stream stream) {
        boolean watched =
                server.backendRuntime().part().hold() != null && !head.methodToken().isIdempotent();
        acknowledgedBefore = watched ? KernelFigures.acknowledgedBytes(channel()) : 0;
        FastCgiApp application = ServerLease.applicationOf(server);
        if (isStream()) {
            StreamChannel.relay(Check.present(exchange, "exchange").client().channel(), channel());
            send(new StreamRequest(head, Framing.ofRequest(head), head.contentLength()));
        } else if (application == null) {
            ByteBuf out = loop().sendBuffer(head.encodedBytes());
            head.encodeTo(out);
            write(out);
        } else {
            send(FastCgiRequest.of(application, head, stream, loop().allocator()));
        }
    }

    private void send(Object message) {
        output().write(message, loop());
    }

    void flush() {
        if (output != null) {
            output.flushSoon(loop());
        }
    }

    void pauseReading() {
        if (reading) {
            reading = false;
            channel().config().setAutoRead(false);
        }
    }

    void resumeReading() {
        if (!reading && !closed) {
            reading = true;
            channel().config().setAutoRead(true);
        }
    }

    /** Whether it has output of HTTP that a close would lose. */
    boolean hasUnsent() {
        return interpreter == null && output().unsentBytes() > 0;
    }

    /** Runs a task after what was written has gone out, unless it is closed by then. */
    void whenSent(Runnable task) {
        Runnable unlessClosed =
                () -> {
                    if (!closed) {
                        task.run();
                    }
                };
        context()
                .writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(_ -> loop().execute(unlessClosed));
    }

    /** Tells the server that nothing more will be sent, after what was written. */
    void finishSending() {
        if (closed) {
            return;
        }
        finishing = true;
        Object last = isStream() ? EndOfOutput.INSTANCE : Unpooled.EMPTY_BUFFER;
        context()
                .writeAndFlush(last)
                .addListener(
                        _ -> {
                            finishing = false;
                            if (channel() instanceof DuplexChannel duplex) {
                                ChannelFuture _ = duplex.shutdownOutput();
                            }
                            tellIfEnded();
                        });
    }

    /** Whether {@link #finishSending} still waits for the server to take the last bytes. */
    boolean isFinishing() {
        return finishing;
    }

    /** Tells again of the server's end, now that both directions are through. */
    private void tellIfEnded() {
        if (inputEnded && exchange != null) {
            exchange.serverEnded();
        }
    }

    /** Ends it. The exchange, if any, is not told. */
    void close() {
        if (input != null) {
            input.release();
            input = null;
        }
        detach();
        leavePool();
        if (!closed) {
            closed = true;
            if (output != null) {
                ChannelFuture _ = context().flush().close();
            }
        }
    }

    Loop loop() {
        return pool.loop();
    }
}
