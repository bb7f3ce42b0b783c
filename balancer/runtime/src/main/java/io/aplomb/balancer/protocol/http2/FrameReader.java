package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.InputBuffers;
import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.http.HeadLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's input into frames, decodes them with Netty, and passes them to the {@link
 * Multiplexer}. Buffers at most one incomplete frame and one incomplete field block.
 */
final class FrameReader extends Http2FrameAdapter {

    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();
    private static final int TYPE_OFFSET = 3;

    private final Multiplexer connection;
    private final FieldBlock fields = new FieldBlock();
    private final DefaultHttp2FrameReader frames;
    private @Nullable ByteBuf input;
    private boolean awaitsPreface;
    private boolean awaitsSettings = true;

    FrameReader(Multiplexer connection, GlobalSettings.Http2 tuning, HeadLimits limits) {
        this.connection = connection;
        Decoder decoder = new Decoder(limits.maxHeadBytes());
        this.frames = new DefaultHttp2FrameReader(decoder);
        try {
            frames.maxFrameSize(tuning.maxFrameBytes());
            // The peer may rely on the default size until it receives our SETTINGS.
            decoder.maxHeaderTableSize(
                    Math.max(tuning.headerTableBytes(), Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE));
        } catch (Http2Exception outOfRange) {
            throw new IllegalArgumentException(tuning.toString(), outOfRange);
        }
    }

    /** Requires the client connection preface before the first frame (RFC 9113 section 3.4). */
    void expectPreface() {
        awaitsPreface = true;
    }

    /**
     * Takes ownership of the bytes and reads all complete frames.
     *
     * @throws Http2Exception for a connection error
     */
    void read(ChannelHandlerContext ctx, ByteBuf bytes) throws Http2Exception {
        ByteBuf in = InputBuffers.append(input, bytes);
        input = null;
        try {
            boolean more = !awaitsPreface || readPreface(in);
            while (more && !connection.isClosing()) {
                more = readFrame(ctx, in);
            }
        } finally {
            if (in.isReadable() && !connection.isClosing()) {
                input = in;
            } else {
                in.release();
            }
        }
    }

    void close() {
        ReferenceCountUtil.release(input);
        input = null;
        frames.close();
    }

    private boolean readPreface(ByteBuf in) throws Http2Exception {
        int count = Math.min(in.readableBytes(), PREFACE.readableBytes());
        if (!ByteBufUtil.equals(in, in.readerIndex(), PREFACE, 0, count)) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "no preface");
        }
        awaitsPreface = count < PREFACE.readableBytes();
        in.skipBytes(awaitsPreface ? 0 : count);
        if (!awaitsPreface) {
            connection.onPreface();
        }
        return !awaitsPreface;
    }

    private boolean readFrame(ChannelHandlerContext ctx, ByteBuf in) throws Http2Exception {
        if (in.readableBytes() < Http2CodecUtil.FRAME_HEADER_LENGTH) {
            return false;
        }
        int payloadBytes = in.getUnsignedMedium(in.readerIndex());
        byte type = in.getByte(in.readerIndex() + TYPE_OFFSET);
        if (awaitsSettings && type != Http2FrameTypes.SETTINGS) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "SETTINGS must come first");
        }
        if (payloadBytes > frames.maxFrameSize()) {
            throw new Http2Exception(Http2Error.FRAME_SIZE_ERROR);
        }
        int frameBytes = Http2CodecUtil.FRAME_HEADER_LENGTH + payloadBytes;
        if (in.readableBytes() < frameBytes) {
            return false;
        }
        try {
            frames.readFrame(ctx, in.readSlice(frameBytes), this);
        } catch (Http2Exception.StreamException error) {
            // Other stream errors may leave a field block undecoded and the HPACK table out of
            // sync.
            if (type != Http2FrameTypes.WINDOW_UPDATE) {
                throw error;
            }
            connection.onStreamError(error.streamId(), error.error());
        }
        connection.frameRead(type);
        return true;
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean end)
            throws Http2Exception {
        connection.onData(stream, data, data.readableBytes() + padding, end);
        return 0;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx, int stream, Http2Headers empty, int padding, boolean end)
            throws Http2Exception {
        connection.onHeaders(stream, fields, end);
        fields.clear();
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int stream,
            Http2Headers empty,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean end)
            throws Http2Exception {
        onHeadersRead(ctx, stream, empty, padding, end);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int stream, long error)
            throws Http2Exception {
        connection.onReset(stream, error == Http2Error.REFUSED_STREAM.code());
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings)
            throws Http2Exception {
        boolean first = awaitsSettings;
        awaitsSettings = false;
        connection.onSettings(settings, first);
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) {
        connection.writer().pingAck(data);
    }

    @Override
    public void onPushPromiseRead(
            ChannelHandlerContext ctx, int stream, int promised, Http2Headers empty, int padding)
            throws Http2Exception {
        throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "push is not enabled");
    }

    @Override
    public void onGoAwayRead(ChannelHandlerContext ctx, int lastStream, long error, ByteBuf debug) {
        connection.onGoAway(lastStream);
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int stream, int bytes)
            throws Http2Exception {
        connection.onWindowUpdate(stream, bytes);
    }

    /**
     * Netty's HPACK decoder, adapted to fill {@link #fields} instead of a new hash table for each
     * block.
     */
    private final class Decoder extends DefaultHttp2HeadersDecoder {
        private final Http2Headers sink =
                new DefaultHttp2Headers(false, 0) {
                    @Override
                    public Http2Headers add(CharSequence name, CharSequence value) {
                        fields.add(AsciiString.of(name), AsciiString.of(value));
                        return this;
                    }
                };

        Decoder(long maxListBytes) {
            super(false, maxListBytes);
        }

        @Override
        protected Http2Headers newHeaders() {
            return sink;
        }

        @Override
        public Http2Headers decodeHeaders(int stream, ByteBuf block) throws Http2Exception {
            try {
                return super.decodeHeaders(stream, block);
            } catch (Http2Exception.HeaderListSizeException tooLarge) {
                // Thrown after the whole block is decoded, so the HPACK table is still in sync.
                fields.truncated();
                return sink;
            }
        }
    }
}
