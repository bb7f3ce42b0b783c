package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A body whose start can be read into memory before it is passed on. Confined to one event loop.
 */
final class BufferedBody implements BodySource {
    private final BodySource source;
    private final ByteArrayOutputStream start = new ByteArrayOutputStream(0);
    private State buffered = State.OPEN;
    private long lengthBytes = -1;

    BufferedBody(BodySource source) {
        this.source = source;
    }

    /** Reads until the body ends, fails or exceeds a limit, and then runs the continuation. */
    void buffer(int limitBytes, Runnable next) {
        while (start.size() <= limitBytes && source.lengthBytes() <= limitBytes) {
            ByteBuf piece = source.read(() -> buffer(limitBytes, next));
            if (piece == null) {
                buffered = source.state();
                if (buffered == State.OPEN) {
                    return;
                }
                // Trailers need the chunked coding.
                lengthBytes =
                        buffered == State.ENDED && source.trailers().isEmpty() ? start.size() : -1;
                break;
            }
            start.writeBytes(ByteBufUtil.getBytes(piece));
            piece.release();
        }
        next.run();
    }

    /** Returns the body if {@link #buffer} has read all of it, or null. Valid until it is read. */
    byte @Nullable [] whole() {
        return buffered == State.ENDED ? start.toByteArray() : null;
    }

    /** Returns whether the body failed within {@link #buffer}. */
    boolean isTruncated() {
        return buffered == State.FAILED;
    }

    /** The response to HEAD declares a length that it does not have. */
    @Override
    public long lengthBytes() {
        return source.lengthBytes() >= 0 ? source.lengthBytes() : lengthBytes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        if (start.size() == 0) {
            return source.read(onReadable);
        }
        byte[] bytes = start.toByteArray();
        start.reset();
        return Unpooled.wrappedBuffer(bytes);
    }

    @Override
    public State state() {
        return source.state();
    }

    @Override
    public String trailers() {
        return source.trailers();
    }

    @Override
    public void close() {
        source.close();
    }
}
