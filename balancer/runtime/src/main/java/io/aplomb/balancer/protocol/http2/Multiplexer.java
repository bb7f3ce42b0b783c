package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.Faults;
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
 * What both ends of an HTTP/2 connection do: keep its streams, its flow control (RFC 9113 section
 * 5.2) and its errors (section 5.4).
 *
 * <p>All frames of a read are taken in before any stream's handler sees them: a head and its body
 * arrive as one buffer, and a request that is reset at once reaches no server.
 *
 * <p>Input is bounded by the windows of the streams. That of the connection is kept wide open, as
 * by HAProxy, so that a stream which is not read holds up no other.
 */
abstract class Multiplexer extends ChannelInboundHandlerAdapter {

    /** Frames that may pile up for a peer who asks for answers and does not read them. */
    private static final int MAX_BACKLOG = 10_000;

    private static final int DEFAULT_WINDOW_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    private final GlobalSettings.Http2 tuning;
    private final GlobalSettings.Http2.Side side;
    private final Consumer<ChannelHandlerContext> flusher;
    private final FrameReader reader;
    private final FieldEncoder encoder = new FieldEncoder();
    private final IntObjectMap<FramedStream> streams = new IntObjectHashMap<>();

    /** Streams with something new for their handlers. */
    private final List<FramedStream> readable = new ArrayList<>();

    /** Streams that wait to send, in the order of their turns. */
    private final SequencedSet<FramedStream> waiting = new LinkedHashSet<>();

    private @Nullable ChannelHandlerContext context;
    private @Nullable FrameWriter writer;
    private int lastStreamId;
    private long sendWindowBytes = DEFAULT_WINDOW_BYTES;
    private int initialSendWindowBytes = DEFAULT_WINDOW_BYTES;
    private int uncreditedBytes;
    private boolean creditDue;

    /** What the first WINDOW_UPDATE of the connection adds. */
    private int wideningBytes = Integer.MAX_VALUE - DEFAULT_WINDOW_BYTES;

    /** The last stream that was told to be closed: its further DATA gets no answer. */
    private int toldClosedId;

    private int glitches;
    private boolean closing;

    /**
     * @param flusher flushes a context, now or soon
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

    // ---- where the two ends differ

    /** HEADERS have come for a stream that is not open. */
    abstract void onUnknownHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception;

    abstract void onGoAway(int lastId);

    /** The peer has closed its side of the socket. */
    abstract void onEndOfInput();

    /** Tells the peer that no more streams are taken. */
    abstract void goAway(Http2Error error);

    /** A channel of this connection was closed. */
    abstract void channelClosed(StreamChannel channel);

    /** For the statistics of its frontend or backend. */
    void count(Counter counter) {}

    /** The 24 octets with which a client begins have come. */
    void onPreface() {}

    /** The peer has broken the protocol, and the connection is about to end. */
    void onConnectionError() {}

    /** A stream is reset, and the peer is the cause. */
    void blame() {}

    /** Bytes of a body have passed. */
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

    /** Ours, as far as they are not the protocol's defaults. */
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

    /** What a stream may have received and not passed on; the peer may not know of less yet. */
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

    /** Streams up to this one are not idle any more: section 5.1.1. */
    final void lastStreamId(int id) {
        lastStreamId = id;
    }

    final int streamCount() {
        return streams.size();
    }

    /** A copy, as what is done to a stream may close it. */
    final List<FramedStream> streams() {
        return List.copyOf(streams.values());
    }

    final void add(FramedStream stream) {
        streams.put(stream.id(), stream);
        count(Counter.H2_STREAMS);
    }

    /** Both directions have ended, or it was reset. */
    void remove(FramedStream stream) {
        streams.remove(stream.id());
        count(Counter.H2_ENDED_STREAMS);
        if (!waiting.isEmpty()) {
            waiting.remove(stream);
        }
    }

    /** The open stream, or null for a closed one. */
    final @Nullable FramedStream find(int id) throws Http2Exception {
        if (id > lastStreamId || id % 2 == 0) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "a frame on an idle stream");
        }
        return streams.get(id);
    }

    /** The peer has made a stream error, which is answered by a reset. */
    final void glitch() {
        glitches++;
        count(Counter.H2_STREAM_ERRORS);
        count(Counter.H2_SENT_RESETS);
        blame();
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

    /** After each frame. */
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
        } else if (id != toldClosedId) {
            toldClosedId = id;
            sendReset(id, Http2Error.STREAM_CLOSED);
        }
    }

    /** A stream has taken DATA. Credit for what is thrown away waits until it is worth a frame. */
    final void creditSoon() {
        creditDue = true;
    }

    final void onReset(int id, boolean refused) throws Http2Exception {
        FramedStream stream = find(id);
        if (stream != null) {
            blame();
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
                if (!stream.widen(window - initialSendWindowBytes)) {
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
        if (stream != null && !stream.widen(bytes)) {
            stream.fail(Http2Error.FLOW_CONTROL_ERROR);
        }
    }

    /** The stream has something for the next {@link #deliver}. */
    final void markReadable(FramedStream stream) {
        if (readable.isEmpty() || readable.getLast() != stream) {
            readable.add(stream);
        }
    }

    /** Gives the streams' handlers what has come, and the peer credit for it. */
    final void deliver() {
        for (int i = 0; i < readable.size(); i++) {
            readable.get(i).deliver();
        }
        readable.clear();
        if (creditDue && uncreditedBytes > 0 && !closing) {
            creditDue = false;
            if (uncreditedBytes > Integer.MAX_VALUE - wideningBytes) {
                wideningBytes = Integer.MAX_VALUE - uncreditedBytes;
            }
            writer().windowUpdate(0, uncreditedBytes + wideningBytes);
            uncreditedBytes = 0;
            wideningBytes = 0;
        }
    }

    // ---- output

    final boolean isWritable() {
        return !closing && context().channel().isWritable();
    }

    /** Sends one DATA frame of at most so many bytes; returns how many, 0 when there is no room. */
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

    /** The stream is asked to send when its turn comes. */
    final void enqueue(FramedStream stream) {
        waiting.add(stream);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            // Not from here, which may be inside the flush of one of those streams.
            ctx.executor().execute(this::resume);
        }
    }

    /** Round robin: who uses up the room goes behind those who got none. */
    private void resume() {
        boolean hadWindow = sendWindowBytes > 0;
        for (int turns = waiting.size(); turns > 0 && !waiting.isEmpty() && isWritable(); turns--) {
            waiting.removeFirst().channel().resumeWriting();
            if (hadWindow && sendWindowBytes == 0) {
                // Heads need no window: all are asked once more, which keeps their order.
                hadWindow = false;
                turns = waiting.size() + 1;
            }
        }
        writer().flushSoon();
    }

    // ---- the end

    /** Whether frames are neither read nor written any more. */
    final boolean isClosing() {
        return closing;
    }

    /** Says why and closes at once; what the kernel does not take is lost. */
    final void fail(Http2Error error) {
        if (!closing) {
            goAway(error);
            closeAfterFlush();
        }
        ChannelFuture _ = context().close();
    }

    /** The caller bounds how long that may take. */
    final void closeAfterFlush() {
        closing = true;
        writer().handOver();
        context().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            onEndOfInput();
        } else if (event instanceof ChannelOutputShutdownEvent) {
            // A write has failed, of which no exception tells under TLS.
            closing = true;
            ChannelFuture _ = ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        Faults.report(cause);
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
