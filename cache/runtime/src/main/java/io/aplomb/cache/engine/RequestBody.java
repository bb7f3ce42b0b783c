package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.QueuedBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** A client's request body, of which a policy may want the start in memory. */
final class RequestBody {
    private final CacheClient client;
    private final ByteArrayOutputStream start = new ByteArrayOutputStream(0);
    private @Nullable BodySource rest;
    private boolean taken;
    private byte @Nullable [] whole;

    RequestBody(CacheClient client) {
        this.client = client;
    }

    /** Reads until the body ends or exceeds a limit, and then runs the continuation. */
    void buffer(int limitBytes, Runnable next) {
        BodySource source = source();
        while (source != null && start.size() <= limitBytes && source.lengthBytes() <= limitBytes) {
            ByteBuf piece = source.read(() -> buffer(limitBytes, next));
            if (piece == null && source.state() == BodySource.State.OPEN) {
                return;
            } else if (piece == null) {
                whole = source.state() == BodySource.State.ENDED ? start.toByteArray() : null;
                break;
            }
            start.writeBytes(ByteBufUtil.getBytes(piece));
            piece.release();
        }
        next.run();
    }

    /** Returns the body if {@link #buffer} has read all of it, or null. */
    byte @Nullable [] whole() {
        return whole;
    }

    /**
     * Returns the body for one attempt, or null if there is none. It fails if it was sent before.
     */
    @Nullable BodySource open() {
        if (whole != null) {
            return BodySource.of(whole);
        }
        BodySource source = source();
        if (source == null) {
            return null;
        }
        QueuedBody spent = new QueuedBody(source.lengthBytes(), () -> {}, () -> {});
        spent.fail();
        rest = spent;
        return start.size() == 0 ? source : new Resumed(source);
    }

    private @Nullable BodySource source() {
        if (!taken) {
            taken = true;
            rest = client.takeRequestBody();
        }
        return rest;
    }

    /** The buffered start, followed by the rest. */
    private final class Resumed implements BodySource {
        private final BodySource source;

        Resumed(BodySource source) {
            this.source = source;
        }

        @Override
        public long lengthBytes() {
            return source.lengthBytes();
        }

        @Override
        public @Nullable ByteBuf read(Runnable onReadable) {
            byte[] bytes = start.toByteArray();
            start.reset();
            return bytes.length > 0 ? Unpooled.wrappedBuffer(bytes) : source.read(onReadable);
        }

        @Override
        public State state() {
            return source.state();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
