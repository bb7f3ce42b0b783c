package io.aplomb.balancer.protocol.http2;

import io.aplomb.http.BodyKind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/**
 * What has come on a stream and is not passed on yet, in the form of HTTP/1.1. No byte gets into it
 * that the framing of its head does not cover (RFC 9113 section 8.1.1). Pure.
 */
final class IncomingText {

    /** The last chunk without trailers. */
    static final int LAST_CHUNK_BYTES = 5;

    /** For a start line, the fields that are added, or the framing of a chunk. */
    private static final int ROOM_BYTES = 128;

    private final ByteBufAllocator allocator;
    private @Nullable ByteBuf text;

    /** Null before the final head. */
    private @Nullable BodyKind body;

    private long remainingBytes;
    private String trailers = "";
    private boolean ended;

    IncomingText(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /** Where about so many more bytes are to be written. */
    ByteBuf buffer(int bytes) {
        if (text == null) {
            text = allocator.ioBuffer(bytes + ROOM_BYTES);
        }
        return text;
    }

    /** Ends the final head, whose lines were written to the {@link #buffer}. */
    void beginBody(BodyKind kind, long lengthBytes) {
        body = kind;
        remainingBytes = kind == BodyKind.LENGTH ? lengthBytes : -1;
        if (kind == BodyKind.CHUNKED) {
            ByteBufUtil.writeAscii(buffer(0), "transfer-encoding: chunked\r\n");
        }
        buffer(0).writeShort(FieldBlock.CRLF);
    }

    /**
     * Copies data, or drops it where there can be no body; false if it makes the message malformed.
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

    /** Ends it, with trailer lines or none; false if the message is incomplete. */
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

    /** Whether the body has its declared length, and only trailers or the end can follow. */
    boolean lacksOnlyEnd() {
        return body == BodyKind.LENGTH && remainingBytes == 0 && !ended;
    }

    /** The trailer lines for which the text has no place, as its body has a length. */
    String trailers() {
        return trailers;
    }

    /** Hands over what there is. */
    @Nullable ByteBuf take() {
        ByteBuf taken = text;
        text = null;
        return taken;
    }
}
