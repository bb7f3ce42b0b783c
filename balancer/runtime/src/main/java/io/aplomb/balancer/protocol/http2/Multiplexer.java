package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.base.Check;
import io.aplomb.http.HeadLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logic shared by both ends of an HTTP/2 connection: streams, flow control (RFC 9113 section 5.2)
 * and error handling (section 5.4).
 *
 * <p>All frames of a read are processed before any stream's handler sees them. A head and its body
 * therefore arrive in one buffer, and a request that is reset immediately never reaches a server.
 *
 * <p>The stream windows bound the input. As in HAProxy, the connection window is kept wide open, so
 * that an unread stream does not block the others.
 */
abstract class Multiplexer extends ChannelInboundHandlerAdapter {

    /** Maximum number of frames queued for a peer that provokes replies and does not read them. */
    private static final int MAX_BACKLOG = 10_000;

    private static final int DEFAULT_WINDOW_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    private final GlobalSettings.Http2 tuning;
    private final GlobalSettings.Http2.Side side;
    private final Consumer<ChannelHandlerContext> flusher;
    private final FrameReader reader;
    private final FieldEncoder encoder = new FieldEncoder();
    private final IntObjectMap<FramedStream> streams = new IntObjectHashMap<>();

    /** Streams with undelivered input. */
    private final List<FramedStream> readable = new ArrayList<>();

    /** Streams waiting to send, in round-robin order. */
    private final SequencedSet<FramedStream> waiting = new LinkedHashSet<>();

    private @Nullable ChannelHandlerContext context;
    private @Nullable FrameWriter writer;
    private int lastStreamId;
    private long sendWindowBytes = DEFAULT_WINDOW_BYTES;
    private int initialSendWindowBytes = DEFAULT_WINDOW_BYTES;
    private int uncreditedBytes;
    private boolean creditDue;

    /** Extra increment in the connection's first WINDOW_UPDATE. */
    private int initialIncrementBytes = Integer.MAX_VALUE - DEFAULT_WINDOW_BYTES;

    /** The last stream that was reset with STREAM_CLOSED. Its further DATA frames are ignored. */
    private int lastClosedResetId;

    private int glitches;
    private boolean closing;

    /**
     * Creates a multiplexer.
     *
     * @param flusher flushes a context, immediately or soon
     */
    Multiplexer(
            GlobalSettings.Http2 tuning,
            GlobalSettings.Http2.Side side,
            HeadLimits limits,
            Consumer<ChannelHandlerContext> flusher) {
        this.tuning = tuning;
        this.side = side;
        this.flusher = flusher;
        this.reader = new FrameReader(this, tuning, limits);
    }

    // ---- differences between client and server connections

    /** Handles HEADERS for a stream that is not open. */
    abstract void onUnknownHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception;

    abstract void onGoAway(int lastId);

    /** Called when the peer has shut down its output. */
    abstract void onEndOfInput();

    /** Notifies the peer that no more streams are accepted. */
    abstract void goAway(Http2Error error);

    /** Called when a channel of this connection has closed. */
    abstract void channelClosed(StreamChannel channel);

    /** Increments a counter of the frontend or backend. */
    void count(Counter counter) {}

    /** Called when the 24-byte client preface has arrived. */
    void onPreface() {}

    /** Called when a protocol violation by the peer is about to close the connection. */
    void onConnectionError() {}

    /** Called when the peer sends or provokes a stream reset. */
    void onPeerCausedReset() {}

    /** Called when body bytes have been transferred. */
    void progress() {}

    // ---- streams

    final ChannelHandlerContext context() {
        return Check.present(context, "pipeline");
    }

    final FrameReader reader() {
        return reader;
    }

    final FrameWriter writer() {
        return Check.present(writer, "pipeline");
    }

    final FieldEncoder encoder() {
        return encoder;
    }

    /** Returns the local settings that differ from the protocol's defaults. */
    final Http2Settings settings() {
        Http2Settings settings =
                new Http2Settings().maxConcurrentStreams(side.maxConcurrentStreams());
        if (tuning.offersWebSocket()) {
            settings.connectProtocolEnabled(true);
        }
        if (tuning.headerTableBytes() != Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE) {
            settings.headerTableSize(tuning.headerTableBytes());
        }
        if (side.initialWindowBytes() != DEFAULT_WINDOW_BYTES) {
            settings.initialWindowSize(side.initialWindowBytes());
        }
        if (tuning.maxFrameBytes() != Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE) {
            settings.maxFrameSize(tuning.maxFrameBytes());
        }
        return settings;
    }

    /**
     * Returns how many undelivered bytes a stream may hold. Never below the default, because the
     * peer may not have seen a smaller setting yet.
     */
    final int receiveWindowBytes() {
        return Math.max(side.initialWindowBytes(), DEFAULT_WINDOW_BYTES);
    }

    final int initialSendWindowBytes() {
        return initialSendWindowBytes;
    }

    final int maxStreams() {
        return side.maxConcurrentStreams();
    }

    final int lastStreamId() {
        return lastStreamId;
    }

    /** Marks all streams up to this id as no longer idle (section 5.1.1). */
    final void lastStreamId(int id) {
        lastStreamId = id;
    }

    final int streamCount() {
        return streams.size();
    }

    /** Returns a copy of the open streams, since acting on a stream may close it. */
    final List<FramedStream> streams() {
        return List.copyOf(streams.values());
    }

    final void add(FramedStream stream) {
        streams.put(stream.id(), stream);
        count(Counter.H2_STREAMS);
    }

    /** Removes a stream that has ended in both directions or was reset. */
    void remove(FramedStream stream) {
        streams.remove(stream.id());
        count(Counter.H2_ENDED_STREAMS);
        if (!waiting.isEmpty()) {
            waiting.remove(stream);
        }
    }

    /** Returns the open stream with this id, or null if it is closed. */
    final @Nullable FramedStream find(int id) throws Http2Exception {
        if (id > lastStreamId || id % 2 == 0) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "a frame on an idle stream");
        }
        return streams.get(id);
    }

    /** Counts a stream error by the peer that results in a reset. */
    final void glitch() {
        glitches++;
        count(Counter.H2_STREAM_ERRORS);
        count(Counter.H2_SENT_RESETS);
        onPeerCausedReset();
    }

    void sendReset(int id, Http2Error error) {
        if (!closing) {
            writer().reset(id, error);
        }
    }

    // ---- input

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        count(Counter.H2_CONNECTIONS);
        writer = new FrameWriter(ctx, flusher);
        ctx.pipeline().addBefore(ctx.name(), null, writer);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        reader.close();
        count(Counter.H2_ENDED_CONNECTIONS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        try {
            reader.read(ctx, (ByteBuf) message);
        } catch (Http2Exception error) {
            count(Counter.H2_CONNECTION_ERRORS);
            count(Counter.H2_SENT_GOAWAYS);
            if (error.error() != Http2Error.STREAM_CLOSED) {
                onConnectionError();
            }
            fail(error.error());
        }
        deliver();
        resume();
    }

    /** Called after each frame. */
    void frameRead(byte type) throws Http2Exception {
        switch (type) {
            case Http2FrameTypes.HEADERS -> count(Counter.H2_HEADERS);
            case Http2FrameTypes.DATA -> count(Counter.H2_DATA);
            case Http2FrameTypes.SETTINGS -> count(Counter.H2_SETTINGS);
            case Http2FrameTypes.RST_STREAM -> count(Counter.H2_RESETS);
            case Http2FrameTypes.GO_AWAY -> count(Counter.H2_GOAWAYS);
            default -> {}
        }
        boolean faulty = side.glitchesThreshold() > 0 && glitches >= side.glitchesThreshold();
        if (writer().backlog() > MAX_BACKLOG || faulty) {
            throw new Http2Exception(Http2Error.ENHANCE_YOUR_CALM);
        }
    }

    final void onHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception {
        FramedStream stream = streams.get(id);
        if (stream == null) {
            onUnknownHeaders(id, fields, end);
        } else {
            stream.onHeaders(fields, end);
        }
    }

    final void onData(int id, ByteBuf data, int paddedBytes, boolean end) throws Http2Exception {
        FramedStream stream = find(id);
        uncreditedBytes += paddedBytes;
        creditDue |= uncreditedBytes >= FrameWriter.MAX_PAYLOAD_BYTES;
        if (data.isReadable()) {
            progress();
        }
        if (stream != null) {
            stream.onData(data, paddedBytes, end);
        } else if (id != lastClosedResetId) {
            lastClosedResetId = id;
            sendReset(id, Http2Error.STREAM_CLOSED);
        }
    }

    /**
     * Requests a connection WINDOW_UPDATE because a stream accepted DATA. Credit for discarded data
     * waits until it justifies a frame.
     */
    final void creditSoon() {
        creditDue = true;
    }

    final void onReset(int id, boolean refused) throws Http2Exception {
        FramedStream stream = find(id);
        if (stream != null) {
            onPeerCausedReset();
            stream.abort(refused);
        }
    }

    final void onStreamError(int id, Http2Error error) throws Http2Exception {
        FramedStream stream = find(id);
        if (stream != null) {
            stream.fail(error);
        }
    }

    void onSettings(Http2Settings settings, boolean first) throws Http2Exception {
        if (settings.headerTableSize() != null) {
            encoder.tableSizeChanged();
        }
        Integer window = settings.initialWindowSize();
        if (window != null) {
            for (FramedStream stream : streams.values()) {
                if (!stream.adjustSendWindow(window - initialSendWindowBytes)) {
                    throw new Http2Exception(Http2Error.FLOW_CONTROL_ERROR); // section 6.9.2
                }
            }
            initialSendWindowBytes = window;
        }
        writer().settingsAck();
    }

    final void onWindowUpdate(int id, int bytes) throws Http2Exception {
        if (id == 0) {
            sendWindowBytes += bytes;
            if (sendWindowBytes > Integer.MAX_VALUE) {
                throw new Http2Exception(Http2Error.FLOW_CONTROL_ERROR); // section 6.9.1
            }
            return;
        }
        FramedStream stream = find(id);
        if (stream != null && !stream.adjustSendWindow(bytes)) {
            stream.fail(Http2Error.FLOW_CONTROL_ERROR);
        }
    }

    /** Schedules the stream for the next {@link #deliver}. */
    final void markReadable(FramedStream stream) {
        if (readable.isEmpty() || readable.getLast() != stream) {
            readable.add(stream);
        }
    }

    /** Delivers received data to the stream handlers and credits the peer's window. */
    final void deliver() {
        for (int i = 0; i < readable.size(); i++) {
            readable.get(i).deliver();
        }
        readable.clear();
        if (creditDue && uncreditedBytes > 0 && !closing) {
            creditDue = false;
            if (uncreditedBytes > Integer.MAX_VALUE - initialIncrementBytes) {
                initialIncrementBytes = Integer.MAX_VALUE - uncreditedBytes;
            }
            writer().windowUpdate(0, uncreditedBytes + initialIncrementBytes);
            uncreditedBytes = 0;
            initialIncrementBytes = 0;
        }
    }

    // ---- output

    final boolean isWritable() {
        return !closing && context().channel().isWritable();
    }

    /**
     * Sends one DATA frame of at most {@code maxBytes}. Returns the bytes sent, or 0 if the window
     * or the socket is full.
     */
    final int sendData(int id, ByteBuf source, int maxBytes) {
        int count =
                (int) Math.min(Math.min(maxBytes, FrameWriter.MAX_PAYLOAD_BYTES), sendWindowBytes);
        if (count == 0 || !isWritable()) {
            return 0;
        }
        sendWindowBytes -= count;
        writer().data(id, source, count);
        progress();
        return count;
    }

    /** Queues the stream for its turn to send. */
    final void enqueue(FramedStream stream) {
        waiting.add(stream);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            // Deferred, because this event may fire during the flush of one of those streams.
            ctx.executor().execute(this::resume);
        }
    }

    /**
     * Lets waiting streams send in round-robin order. A stream that exhausts the window moves
     * behind those that got none of it.
     */
    private void resume() {
        boolean hadWindow = sendWindowBytes > 0;
        for (int turns = waiting.size(); turns > 0 && !waiting.isEmpty() && isWritable(); turns--) {
            waiting.removeFirst().channel().resumeWriting();
            if (hadWindow && sendWindowBytes == 0) {
                // Heads need no window, so give every stream one more turn, which also preserves
                // their order.
                hadWindow = false;
                turns = waiting.size() + 1;
            }
        }
        writer().flushSoon();
    }

    // ---- closing

    /** Returns whether reading and writing frames has stopped. */
    final boolean isClosing() {
        return closing;
    }

    /** Sends GOAWAY and closes immediately, discarding data that the kernel does not accept. */
    final void fail(Http2Error error) {
        if (!closing) {
            goAway(error);
            closeAfterFlush();
        }
        ChannelFuture _ = context().close();
    }

    /** Closes after pending writes. The caller must enforce a timeout. */
    final void closeAfterFlush() {
        closing = true;
        writer().writePending();
        context().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            onEndOfInput();
        } else if (event instanceof ChannelOutputShutdownEvent) {
            // A write has failed; under TLS, no exception reports that.
            closing = true;
            ChannelFuture _ = ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        PipelineErrors.report(ctx, cause);
        closing = true;
        ChannelFuture _ = ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        streams().forEach(FramedStream::abort);
        deliver();
    }
}
