package io.aplomb.balancer.protocol.http2;

import io.aplomb.http.BodyKind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/**
 * Buffer of a stream's received but undelivered data, in HTTP/1.1 format. It admits no byte that
 * the head's framing does not cover (RFC 9113 section 8.1.1). Performs no I/O.
 */
final class IncomingMessage {

    /** Size of the last chunk without trailers. */
    static final int LAST_CHUNK_BYTES = 5;

    /** Extra capacity for a start line, added fields or chunk framing. */
    private static final int EXTRA_BYTES = 128;

    private final ByteBufAllocator allocator;
    private @Nullable ByteBuf text;

    /** The body framing, or null before the final head. */
    private @Nullable BodyKind body;

    private long remainingBytes;
    private String trailers = "";
    private boolean ended;

    IncomingMessage(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /** Returns the buffer to append to, sized for about {@code bytes} more. */
    ByteBuf buffer(int bytes) {
        if (text == null) {
            text = allocator.ioBuffer(bytes + EXTRA_BYTES);
        }
        return text;
    }

    /** Terminates the final head, whose lines have been written to the {@link #buffer}. */
    void startBody(BodyKind kind, long lengthBytes) {
        body = kind;
        remainingBytes = kind == BodyKind.LENGTH ? lengthBytes : -1;
        if (kind == BodyKind.CHUNKED) {
            ByteBufUtil.writeAscii(buffer(0), "transfer-encoding: chunked\r\n");
        }
        buffer(0).writeShort(FieldBlock.CRLF);
    }

    /**
     * Appends data, or drops it if the message has no body. Returns false if it makes the message
     * malformed.
     */
    boolean add(ByteBuf data) {
        int count = data.readableBytes();
        if (body == null || (body == BodyKind.LENGTH && count > remainingBytes)) {
            return false;
        }
        if (count == 0 || body == BodyKind.NONE) {
            return true;
        }
        remainingBytes -= count;
        ByteBuf out = buffer(count);
        if (body == BodyKind.CHUNKED) {
            ByteBufUtil.writeAscii(out, Integer.toHexString(count));
            out.writeShort(FieldBlock.CRLF).writeBytes(data).writeShort(FieldBlock.CRLF);
        } else {
            out.writeBytes(data);
        }
        return true;
    }

    /** Ends the message with optional trailer lines. Returns false if it is incomplete. */
    boolean end(String trailerLines) {
        if (body == null || remainingBytes > 0) {
            return false;
        }
        ended = true;
        if (body == BodyKind.CHUNKED) {
            ByteBuf out = buffer(trailerLines.length()).writeByte('0').writeShort(FieldBlock.CRLF);
            ByteBufUtil.writeAscii(out, trailerLines);
            out.writeShort(FieldBlock.CRLF);
        } else if (body == BodyKind.LENGTH) {
            trailers = trailerLines;
        }
        return true;
    }

    boolean hasHead() {
        return body != null;
    }

    boolean isTunnel() {
        return body == BodyKind.TUNNEL;
    }

    boolean isEnded() {
        return ended;
    }

    /**
     * Returns whether the body has reached its declared length, so that only trailers or END_STREAM
     * can follow.
     */
    boolean lacksOnlyEnd() {
        return body == BodyKind.LENGTH && remainingBytes == 0 && !ended;
    }

    /**
     * Returns the trailers of a body with a Content-Length, which HTTP/1.1 framing cannot carry.
     */
    String trailers() {
        return trailers;
    }

    /** Removes and returns the buffered text, or null. The caller must release it. */
    @Nullable ByteBuf take() {
        ByteBuf taken = text;
        text = null;
        return taken;
    }
}
