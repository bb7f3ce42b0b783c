package io.aplomb.cluster.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.cluster.link.proto.FrameProto;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Codec for link frames: a big-endian length of four bytes, then a message of {@code frame.proto}.
 */
final class LinkFrameCodec {
    /** Size limit of a frame: a full chunk, and room for its other fields and for future ones. */
    static final int MAX_BYTES = LinkFrame.Chunk.MAX_BYTES + 256;

    private static final int HEAD_BYTES = Integer.BYTES;
    private static final int PROTOCOL = 1;
    private static final FrameProto.Empty EMPTY = FrameProto.Empty.getDefaultInstance();

    private LinkFrameCodec() {}

    /** Appends a frame. The buffer must have room for {@link #MAX_BYTES}. */
    static void write(LinkFrame frame, ByteBuffer to) {
        FrameProto.Frame.Builder out = FrameProto.Frame.newBuilder();
        switch (frame) {
            case LinkFrame.Hello it -> out.setHello(hello(it));
            case LinkFrame.Keepalive it -> out.setKeepalive(keepalive(it));
            case LinkFrame.Chunk it -> out.setChunk(chunk(it));
            case LinkFrame.Unheard _ -> out.setUnheard(EMPTY);
            case LinkFrame.Goodbye _ -> out.setGoodbye(EMPTY);
        }
        byte[] body = out.build().toByteArray();
        to.putInt(body.length).put(body);
    }

    /**
     * Consumes the next frame from the buffer, skipping frames of unknown kinds. Returns null, and
     * leaves the rest in the buffer, if that frame is incomplete.
     *
     * @throws LinkProtocolException if the data is not a valid frame
     */
    static @Nullable LinkFrame read(ByteBuffer from) throws LinkProtocolException {
        while (from.remaining() >= HEAD_BYTES) {
            int length = from.getInt(from.position());
            if (length <= 0 || length > MAX_BYTES - HEAD_BYTES) {
                throw new LinkProtocolException("invalid frame of " + length + " bytes");
            }
            if (from.remaining() < HEAD_BYTES + length) {
                return null;
            }
            byte[] body = new byte[length];
            from.position(from.position() + HEAD_BYTES).get(body);
            LinkFrame frame = decode(body);
            if (frame != null) {
                return frame;
            }
        }
        return null;
    }

    private static @Nullable LinkFrame decode(byte[] body) throws LinkProtocolException {
        FrameProto.Frame it;
        try {
            it = FrameProto.Frame.parseFrom(body);
        } catch (InvalidProtocolBufferException malformed) {
            throw new LinkProtocolException("invalid frame of " + body.length + " bytes");
        }
        return switch (it.getBodyCase()) {
            case HELLO -> hello(it.getHello());
            case KEEPALIVE -> keepalive(it.getKeepalive());
            case CHUNK -> chunk(it.getChunk());
            case UNHEARD -> new LinkFrame.Unheard();
            case GOODBYE -> new LinkFrame.Goodbye();
            case BODY_NOT_SET -> null;
        };
    }

    private static FrameProto.Hello hello(LinkFrame.Hello it) {
        return FrameProto.Hello.newBuilder()
                .setProtocol(PROTOCOL)
                .setLink(it.link())
                .setIncarnation(it.incarnation())
                .setSession(it.session())
                .build();
    }

    private static LinkFrame hello(FrameProto.Hello it) throws LinkProtocolException {
        int link = it.getLink();
        if (it.getProtocol() != PROTOCOL || link < 0 || link >= Peer.MAX_LINKS) {
            throw new LinkProtocolException(
                    "invalid hello: protocol version " + it.getProtocol() + ", link " + link);
        }
        return new LinkFrame.Hello(link, it.getIncarnation(), it.getSession());
    }

    private static FrameProto.Keepalive keepalive(LinkFrame.Keepalive it) {
        return FrameProto.Keepalive.newBuilder()
                .setReady(it.ready())
                .setSequence(it.sequence())
                .setEcho(it.echo())
                .setEchoAgeUs(it.echoAgeUs())
                .setExpected(it.expected())
                .build();
    }

    private static LinkFrame keepalive(FrameProto.Keepalive it) {
        return new LinkFrame.Keepalive(
                it.getReady(), it.getSequence(), it.getEcho(), it.getEchoAgeUs(), it.getExpected());
    }

    private static FrameProto.Chunk chunk(LinkFrame.Chunk it) {
        return FrameProto.Chunk.newBuilder()
                .setNumber(it.number())
                .setLast(it.last())
                .setData(ByteString.copyFrom(it.bytes(), it.from(), it.length()))
                .build();
    }

    private static LinkFrame chunk(FrameProto.Chunk it) throws LinkProtocolException {
        byte[] data = it.getData().toByteArray();
        if (data.length > LinkFrame.Chunk.MAX_BYTES) {
            throw new LinkProtocolException("invalid frame of " + data.length + " data bytes");
        }
        return new LinkFrame.Chunk(it.getNumber(), it.getLast(), data, 0, data.length);
    }
}
