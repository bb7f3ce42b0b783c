package io.aplomb.balancer.protocol.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writer that batches the frames (RFC 9113 section 6) of all streams in one buffer until the next
 * flush, so that the frames of one loop iteration share a TLS record and a system call.
 */
final class FrameWriter extends ChannelOutboundHandlerAdapter {

    /** The size that every peer accepts; longer frames would only delay other streams. */
    static final int MAX_PAYLOAD_BYTES = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private static final int INITIAL_CAPACITY_BYTES = 2_048;
    private static final int FLAGS_OFFSET = 4;

    private final Consumer<ChannelHandlerContext> flusher;
    private final ChannelHandlerContext nextContext;
    private @Nullable ByteBuf pending;
    private boolean flushRequested;

    /**
     * Stream id of the last buffered frame if it is DATA, otherwise 0. The next field is that
     * frame's offset.
     */
    private int lastDataStream;

    private int lastFrameIndex;
    private int backlog;

    /**
     * Creates a writer.
     *
     * @param nextContext the context of the handler before which the writer is inserted
     * @param flusher flushes a context, immediately or soon
     */
    FrameWriter(ChannelHandlerContext nextContext, Consumer<ChannelHandlerContext> flusher) {
        this.nextContext = nextContext;
        this.flusher = flusher;
    }

    /** Returns the number of frames written since the socket was last writable. */
    int backlog() {
        return backlog;
    }

    void headers(int stream, FieldEncoder block, boolean endStream) {
        byte type = Http2FrameTypes.HEADERS;
        int flags = endStream ? Http2Flags.END_STREAM : 0;
        int at = 0;
        for (; block.length() - at > MAX_PAYLOAD_BYTES; at += MAX_PAYLOAD_BYTES) {
            frame(type, flags, stream, MAX_PAYLOAD_BYTES)
                    .writeBytes(block.array(), at, MAX_PAYLOAD_BYTES);
            type = Http2FrameTypes.CONTINUATION;
            flags = 0;
        }
        int rest = block.length() - at;
        frame(type, flags | Http2Flags.END_HEADERS, stream, rest)
                .writeBytes(block.array(), at, rest);
    }

    /**
     * Writes {@code count} bytes as DATA, extending the stream's last frame if it is still buffered
     * and has room.
     */
    void data(int stream, ByteBuf source, int count) {
        if (pending != null
                && lastDataStream == stream
                && pending.readableBytes() + count <= MAX_PAYLOAD_BYTES) {
            pending.setMedium(lastFrameIndex, pending.getMedium(lastFrameIndex) + count)
                    .writeBytes(source, count);
            return;
        }
        frame(Http2FrameTypes.DATA, 0, stream, count).writeBytes(source, count);
        lastDataStream = stream;
    }

    /**
     * Sends END_STREAM on the stream's last DATA frame if that is still buffered and {@code alone}
     * is false, otherwise on an empty frame.
     */
    void endStream(int stream, boolean alone) {
        if (!alone && pending != null && lastDataStream == stream) {
            pending.setByte(lastFrameIndex + FLAGS_OFFSET, Http2Flags.END_STREAM);
        } else {
            frame(Http2FrameTypes.DATA, Http2Flags.END_STREAM, stream, 0);
        }
    }

    void reset(int stream, Http2Error error) {
        frame(Http2FrameTypes.RST_STREAM, 0, stream, Integer.BYTES).writeInt((int) error.code());
    }

    void windowUpdate(int stream, int bytes) {
        frame(Http2FrameTypes.WINDOW_UPDATE, 0, stream, Integer.BYTES).writeInt(bytes);
    }

    void settings(Http2Settings settings) {
        ByteBuf out =
                frame(
                        Http2FrameTypes.SETTINGS,
                        0,
                        0,
                        settings.size() * Http2CodecUtil.SETTING_ENTRY_LENGTH);
        settings.forEach((key, value) -> out.writeChar(key).writeInt(value.intValue()));
    }

    void settingsAck() {
        frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, 0);
    }

    void pingAck(long data) {
        frame(Http2FrameTypes.PING, Http2Flags.ACK, 0, Long.BYTES).writeLong(data);
    }

    void goAway(int lastStream, Http2Error error) {
        frame(Http2FrameTypes.GO_AWAY, 0, 0, 2 * Integer.BYTES)
                .writeInt(lastStream)
                .writeInt((int) error.code());
    }

    /** Writes a frame header and returns the buffer for its payload. */
    private ByteBuf frame(byte type, int flags, int stream, int payloadBytes) {
        if (pending != null && pending.readableBytes() + payloadBytes > MAX_PAYLOAD_BYTES) {
            writePending();
        }
        if (pending == null) {
            int bytes = Http2CodecUtil.FRAME_HEADER_LENGTH + payloadBytes;
            pending = nextContext.alloc().ioBuffer(Math.max(INITIAL_CAPACITY_BYTES, bytes));
        }
        backlog = nextContext.channel().isWritable() ? 0 : backlog + 1;
        lastDataStream = 0;
        lastFrameIndex = pending.writerIndex();
        return pending.writeInt(payloadBytes << 8 | type).writeByte(flags).writeInt(stream);
    }

    /** Writes the buffered frames to the channel without flushing. */
    void writePending() {
        ByteBuf frames = pending;
        pending = null;
        if (frames != null && nextContext.channel().isActive()) {
            ChannelFuture _ = nextContext.write(frames, nextContext.voidPromise());
        } else {
            ReferenceCountUtil.release(frames);
        }
    }

    /** Schedules a flush for the end of this loop iteration. */
    void flushSoon() {
        if (nextContext.isRemoved()) {
            writePending();
        } else if (pending != null && !flushRequested) {
            flushRequested = true;
            flusher.accept(nextContext);
        }
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        flushRequested = false;
        // While the peer is not reading, keep packing small frames into the same buffer.
        if (backlog == 0 || ctx.channel().isWritable() || isFull()) {
            writePending();
        }
        ctx.flush();
    }

    private boolean isFull() {
        return pending != null && pending.readableBytes() >= INITIAL_CAPACITY_BYTES;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        ReferenceCountUtil.release(pending);
        pending = null;
    }
}
