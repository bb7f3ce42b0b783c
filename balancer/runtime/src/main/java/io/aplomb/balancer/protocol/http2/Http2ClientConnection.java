package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.listener.LiveSession;
import io.aplomb.balancer.listener.LiveSessions;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.http.Compliance;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Handler of a client's HTTP/2 connection. It serves each stream as an HTTP/1.1 exchange and closes
 * the connection when it has been idle too long. After a successful exchange, the channel and its
 * handler are reused for a later stream; the handler closes the channel if none arrives. Confined
 * to one event loop.
 */
public final class Http2ClientConnection extends Multiplexer
        implements LiveSession, EntryPoint.SharedAdmission {

    /**
     * Time for the client to close after GOAWAY. Data that it sent to a closed socket would cause a
     * reset that truncates its last response.
     */
    private static final long LINGER_MS = 1_000;

    private final Loop loop;
    private final Counters counters;
    private final BiFunction<EntryPoint, Stream, ChannelHandler> exchanges;

    private final HttpHead responseHead;
    private final HeadParser responseParser;
    private final FloodGuard floods;
    private final List<StreamChannel> channels = new ArrayList<>();
    private final Deque<StreamChannel> spare = new ArrayDeque<>();
    private final Deadline idle =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    onTimeout();
                }

                @Override
                protected void failed(Throwable bug) {
                    context().pipeline().fireExceptionCaught(bug);
                }
            };

    private Stream session;

    /** The entry point at which the connection holds a slot until it ends. */
    private EntryPoint entryPoint;

    /** The entry point for streams, which hold no slot of their own. */
    private EntryPoint streamEntryPoint;

    /** Number of streams that may still be opened ({@code tune.h2.fe.max-total-streams}). */
    private int streamsLeft;

    /** Id of the last stream accepted under an earlier configuration. */
    private int lastOutdatedId;

    /** Id of the last stream that is served, as announced in GOAWAY. */
    private int lastAllowedId = Integer.MAX_VALUE;

    private int highestResetId;
    private boolean settingsReceived;
    private boolean shutdownAnnounced;
    private boolean goAwaySent;
    private boolean clientClosing;
    private boolean disconnected;

    private Http2ClientConnection(
            EntryPoint entryPoint,
            Stream session,
            BiFunction<EntryPoint, Stream, ChannelHandler> exchanges) {
        SessionContext context = entryPoint.session();
        GlobalSettings.Http2 tuning = context.proxies().config().global().tuning().http2();
        super(tuning, tuning.frontend(), context.headLimits(), context.loop()::flushSoon);
        this.exchanges = exchanges;
        this.entryPoint = entryPoint;
        this.streamEntryPoint = new EntryPoint(entryPoint.session(), entryPoint.listener(), this);
        this.session = session;
        this.counters = entryPoint.frontend().counters();
        this.loop = context.loop();

        this.floods = new FloodGuard(loop.nowMs());
        this.streamsLeft =
                tuning.maxTotalStreams() > 0 ? tuning.maxTotalStreams() : Integer.MAX_VALUE;
        // Rules may have made a head larger than the limit for received heads.
        HeadLimits written = new HeadLimits(HeadLimits.LARGEST_HEAD_BYTES, 0, Short.MAX_VALUE);
        this.responseHead = new HttpHead(written);
        this.responseParser = HeadParser.ofResponses(written, Compliance.RELAXED);
        reader().expectPreface();
    }

    /**
     * Takes over a connection; see {@link io.aplomb.balancer.protocol.http1.Http2Takeover}.
     *
     * @param exchanges creates a handler that serves streams in sequence, from the entry point and
     *     the connection's state
     */
    public static void takeOver(
            ChannelHandlerContext previous,
            EntryPoint entryPoint,
            Stream session,
            @Nullable ByteBuf read,
            BiFunction<EntryPoint, Stream, ChannelHandler> exchanges) {
        session.client().httpMajorVersion(2);
        Http2ClientConnection streams = new Http2ClientConnection(entryPoint, session, exchanges);
        previous.pipeline().replace(previous.handler(), null, streams);
        previous.channel().config().setAutoRead(true);
        if (read != null) {
            streams.channelRead(streams.context(), read);
        }
    }

    // ---- frames

    @Override
    void onPreface() {
        session.metrics().markClientData();
        writer().settings(settings());
    }

    @Override
    void onSettings(Http2Settings settings, boolean first) throws Http2Exception {
        settingsReceived = true;
        super.onSettings(settings, first);
    }

    @Override
    void onUnknownHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception {
        if (id % 2 == 0) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "client opened an even stream id");
        }
        if (id <= lastStreamId()) {
            // Trailers may have been in flight when their stream was reset.
            if (id > highestResetId) {
                throw new Http2Exception(Http2Error.STREAM_CLOSED);
            }
            return;
        }
        useNewestConfiguration();
        lastStreamId(id);
        if (id > lastAllowedId || isFull()) {
            onPeerCausedReset();
            sendReset(id, Http2Error.REFUSED_STREAM);
            return;
        }
        progress();
        loop.disarm(idle);
        StreamChannel channel = spare.isEmpty() ? newChannel() : spare.pop();
        ClientStream stream = new ClientStream(this, channel);
        channel.carry(stream);
        stream.open(id);
        if (entryPoint.isClosed()) {
            announceShutdown();
        }
        if (--streamsLeft == 0) {
            sendFinalGoAway();
        }
        stream.onHeaders(fields, end);
    }

    @Override
    void onGoAway(int lastId) {
        clientClosing = true;
        armIfIdle();
    }

    @Override
    void sendReset(int id, Http2Error error) {
        highestResetId = Math.max(highestResetId, id);
        super.sendReset(id, error);
    }

    @Override
    void goAway(Http2Error error) {
        lastAllowedId = Math.min(lastAllowedId, lastStreamId());
        if (settingsReceived) {
            writer().goAway(lastAllowedId, error);
        }
    }

    /** Logs a connection error, unless there are streams, whose own log lines report it. */
    @Override
    void onConnectionError() {
        if (streamCount() == 0 && !isClosing()) {
            session.metrics().status(0);
            session.termination().end(Termination.Cause.PROXY, Termination.Phase.REQUEST);
            session.timers().ended(loop.nowNs());
            entryPoint.session().services().log(session);
        }
    }

    @Override
    void count(Counter counter) {
        counters.increment(loop.index(), counter);
    }

    // ---- floods

    @Override
    void frameRead(byte type) throws Http2Exception {
        super.frameRead(type);
        // WINDOW_UPDATE needs no reply, and any number may arrive for data sent long ago.
        if (type != Http2FrameTypes.WINDOW_UPDATE) {
            floods.frame(loop.nowMs());
        }
        if (floods.isFlooded(loop.nowMs())) {
            throw new Http2Exception(Http2Error.ENHANCE_YOUR_CALM);
        }
    }

    @Override
    void onPeerCausedReset() {
        floods.reset(loop.nowMs());
    }

    @Override
    void progress() {
        floods.progress();
    }

    // ---- streams and their channels

    /**
     * Also limits busy channels, since a handler outlives its stream while it finishes uploading to
     * a server that responded early.
     */
    private boolean isFull() {
        return streamCount() >= maxStreams() || channels.size() - spare.size() > 2L * maxStreams();
    }

    private StreamChannel newChannel() {
        StreamChannel channel =
                StreamChannel.open(this, exchanges.apply(streamEntryPoint, session));
        channels.add(channel);
        return channel;
    }

    /** Keeps the channel of a closed stream for reuse, if possible. */
    void keepChannelOf(ClientStream stream) {
        if (stream.id() > lastOutdatedId && !disconnected) {
            spare.push(stream.channel());
        } else {
            stream.channel().abort();
        }
    }

    @Override
    void channelClosed(StreamChannel channel) {
        channels.remove(channel);
        spare.removeLastOccurrence(channel);
        endIfDrained();
    }

    @Override
    void remove(FramedStream stream) {
        super.remove(stream);
        if (stream.isEndSent()) {
            floods.served();
        }
        armIfIdle();
    }

    /**
     * Switches to the newest configuration for each request, as on an HTTP/1.1 keep-alive
     * connection.
     */
    private void useNewestConfiguration() {
        EntryPoint newest = entryPoint.newest();
        if (newest != entryPoint) {
            Stream previous = session;
            session = newest.newStream();
            session.continueFrom(newest.listener(), previous.session());
            newest.acquireSlot();
            entryPoint.releaseSlot();
            entryPoint = newest;
            streamEntryPoint = new EntryPoint(newest.session(), newest.listener(), this);
            lastOutdatedId = lastStreamId();
            List.copyOf(spare).forEach(StreamChannel::abort);
        }
    }

    /**
     * Parses a head that a handler wrote. The result is valid until the next call, or null if
     * parsing fails.
     */
    @Nullable HttpHead parseResponse(ByteBuf bytes) {
        responseParser.reset();
        return responseParser.parse(bytes, responseHead) == HeadParser.Result.COMPLETE
                ? responseHead
                : null;
    }

    // ---- time

    private void armIfIdle() {
        if (streamCount() > 0 || isClosing()) {
            return;
        }
        if (clientClosing) {
            close();
        } else if (goAwaySent || (lastStreamId() > 0 && entryPoint.isClosed())) {
            announceShutdown();
            loop.armIn(idle, LINGER_MS);
        } else {
            Timeouts timeouts = entryPoint.frontend().config().timeouts();
            long firstMs =
                    timeouts.httpRequestMs() > 0 ? timeouts.httpRequestMs() : timeouts.clientMs();
            boolean kept = lastStreamId() > 0 && timeouts.httpKeepAliveMs() > 0;
            loop.armIn(idle, kept ? timeouts.httpKeepAliveMs() : firstMs);
        }
    }

    private void onTimeout() {
        if (isClosing()) {
            terminate();
        } else {
            sendFinalGoAway();
            close();
        }
    }

    /**
     * Sends the first GOAWAY of a graceful shutdown (RFC 9113 section 6.8). The client must open no
     * more streams, but those in flight are served.
     */
    private void announceShutdown() {
        if (!shutdownAnnounced && !goAwaySent) {
            shutdownAnnounced = true;
            streamsLeft = Math.min(streamsLeft, maxStreams());
            writer().goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR);
            writer().flushSoon();
        }
    }

    private void sendFinalGoAway() {
        if (!goAwaySent && !isClosing()) {
            goAwaySent = true;
            goAway(Http2Error.NO_ERROR);
            writer().flushSoon();
        }
    }

    /** Closes after pending writes, allowing the client {@code timeout client} to read them. */
    private void close() {
        loop.armIn(idle, Math.max(LINGER_MS, entryPoint.frontend().config().timeouts().clientMs()));
        closeAfterFlush();
    }

    // ---- channel events

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        super.handlerAdded(ctx);
        LiveSessions.of(entryPoint.session()).add(this);
        armIfIdle();
    }

    @Override
    void onEndOfInput() {
        if (!settingsReceived && !session.frontendConfig().http().ignoreProbes()) {
            onConnectionError();
        }
        clientClosing = true;
        streams().forEach(FramedStream::shutDownInput);
        deliver();
        armIfIdle();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        super.channelInactive(ctx);
        for (StreamChannel channel : List.copyOf(channels)) {
            if (!channel.isDraining()) {
                channel.abort();
            }
        }
        loop.forget(idle);
        LiveSessions.of(entryPoint.session()).remove(this);
        disconnected = true;
        endIfDrained();
    }

    /**
     * Releases the {@code maxconn} slot once the connection is closed and all its requests have
     * ended.
     */
    private void endIfDrained() {
        if (disconnected && channels.isEmpty()) {
            session.close();
            entryPoint.releaseSlot();
        }
    }

    // ---- LiveSession: requests are sessions of their own

    @Override
    public EntryPoint entryPoint() {
        return entryPoint;
    }

    @Override
    public long number() {
        return -1;
    }

    @Override
    public @Nullable SessionView view() {
        return null;
    }

    @Override
    public void endWhenIdle() {
        if (!settingsReceived) {
            // GOAWAY cannot be sent yet, and the first request may be in flight.
            streamsLeft = 1;
            return;
        }
        sendFinalGoAway();
        if (streamCount() == 0 && !isClosing()) {
            close();
        }
    }

    @Override
    public void shutDownIfOn(ServerRuntime server, ErrorKind reason) {
        // Each stream receives this call separately.
    }

    @Override
    public void reselectIfAwaiting(ServerRuntime server) {
        // Each stream receives this call separately.
    }

    @Override
    public void shutDown(ErrorKind reason) {
        terminate();
    }

    @Override
    public void terminate() {
        fail(Http2Error.NO_ERROR);
    }

    // ---- admission, as seen by streams

    @Override
    public EntryPoint newest(EntryPoint previous) {
        return previous;
    }

    @Override
    public boolean isClosed() {
        return entryPoint.isClosed();
    }

    @Override
    public void acquireSlot() {
        // The connection already holds the slot.
    }

    @Override
    public void releaseSlot() {
        // The connection keeps its slot.
    }
}
