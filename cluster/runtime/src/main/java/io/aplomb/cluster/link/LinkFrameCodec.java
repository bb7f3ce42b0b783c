package io.aplomb.cluster.link;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Binary codec for link frames: one type byte, a three-byte body length and the body. All numbers
 * are big-endian.
 */
final class LinkFrameCodec {

    /** Size of the largest frame, which is a full chunk. */
    static final int MAX_BYTES = 4 + 9 + LinkFrame.Chunk.MAX_BYTES;

    private static final int HEAD_BYTES = 4;
    private static final int VERSION = 1;

    private static final int HELLO = 1;
    private static final int KEEPALIVE = 2;
    private static final int CHUNK = 3;
    private static final int UNHEARD = 4;
    private static final int GOODBYE = 5;

    private static final int HELLO_BYTES = 18;
    private static final int KEEPALIVE_BYTES = 29;
    private static final int CHUNK_BYTES = 9;
    private static final int TYPE_SHIFT = 24;
    private static final int LENGTH_MASK = 0xff_ffff;

    private LinkFrameCodec() {}

    /** Appends a frame. The buffer must have room for {@link #MAX_BYTES}. */
    static void write(LinkFrame frame, ByteBuffer to) {
        switch (frame) {
            case LinkFrame.Hello hello ->
                    head(to, HELLO, HELLO_BYTES)
                            .put((byte) VERSION)
                            .put((byte) hello.link())
                            .putLong(hello.incarnation())
                            .putLong(hello.session());
            case LinkFrame.Keepalive keepalive ->
                    head(to, KEEPALIVE, KEEPALIVE_BYTES)
                            .put((byte) (keepalive.ready() ? 1 : 0))
                            .putLong(keepalive.sequence())
                            .putLong(keepalive.echo())
                            .putInt(keepalive.echoAgeUs())
                            .putLong(keepalive.expected());
            case LinkFrame.Chunk chunk ->
                    head(to, CHUNK, CHUNK_BYTES + chunk.length())
                            .putLong(chunk.number())
                            .put((byte) (chunk.last() ? 1 : 0))
                            .put(chunk.bytes(), chunk.from(), chunk.length());
            case LinkFrame.Unheard() -> head(to, UNHEARD, 0);
            case LinkFrame.Goodbye() -> head(to, GOODBYE, 0);
        }
    }

    private static ByteBuffer head(ByteBuffer to, int type, int length) {
        return to.putInt(type << TYPE_SHIFT | length);
    }

    /**
     * Consumes the next frame from the buffer. Returns null and consumes nothing if the frame is
     * incomplete.
     *
     * @throws LinkProtocolException if the data is not a valid frame
     */
    static @Nullable LinkFrame read(ByteBuffer from) throws LinkProtocolException {
        if (from.remaining() < HEAD_BYTES) {
            return null;
        }
        int head = from.getInt(from.position());
        int type = head >>> TYPE_SHIFT;
        int length = head & LENGTH_MASK;
        check(type, length);
        if (from.remaining() < HEAD_BYTES + length) {
            return null;
        }
        ByteBuffer body = from.slice(from.position() + HEAD_BYTES, length);
        from.position(from.position() + HEAD_BYTES + length);
        return body(type, body);
    }

    private static void check(int type, int length) throws LinkProtocolException {
        boolean fits =
                switch (type) {
                    case HELLO -> length == HELLO_BYTES;
                    case KEEPALIVE -> length == KEEPALIVE_BYTES;
                    case CHUNK ->
                            length >= CHUNK_BYTES
                                    && length <= CHUNK_BYTES + LinkFrame.Chunk.MAX_BYTES;
                    case UNHEARD, GOODBYE -> length == 0;
                    default -> false;
                };
        if (!fits) {
            throw new LinkProtocolException(
                    "invalid frame of type " + type + " with " + length + " bytes");
        }
    }

    private static LinkFrame body(int type, ByteBuffer body) throws LinkProtocolException {
        return switch (type) {
            case HELLO -> hello(body);
            case KEEPALIVE ->
                    new LinkFrame.Keepalive(
                            body.get() != 0,
                            body.getLong(),
                            body.getLong(),
                            body.getInt(),
                            body.getLong());
            case CHUNK -> {
                long number = body.getLong();
                boolean last = body.get() != 0;
                byte[] bytes = rest(body);
                yield new LinkFrame.Chunk(number, last, bytes, 0, bytes.length);
            }
            case UNHEARD -> new LinkFrame.Unheard();
            default -> new LinkFrame.Goodbye();
        };
    }

    private static LinkFrame hello(ByteBuffer body) throws LinkProtocolException {
        int version = body.get();
        int link = body.get();
        if (version != VERSION || link < 0 || link >= Peer.MAX_LINKS) {
            throw new LinkProtocolException(
                    "invalid hello: protocol version " + version + ", link " + link);
        }
        return new LinkFrame.Hello(link, body.getLong(), body.getLong());
    }

    private static byte[] rest(ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return bytes;
    }
}
