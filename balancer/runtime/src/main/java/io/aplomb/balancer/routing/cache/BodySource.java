package io.aplomb.balancer.routing.cache;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * A message body without framing, which its reader takes piece by piece. The producer slows down
 * while the reader does not read. Confined to one event loop.
 */
public interface BodySource extends AutoCloseable {
    /** The reason why {@link #read} returned null. */
    enum State {
        /** More may arrive. */
        OPEN,
        /** The body is complete. */
        ENDED,
        /** The body is truncated. */
        FAILED
    }

    /** Returns a body that consists of these bytes, which must not change afterwards. */
    static BodySource of(byte[] bytes) {
        QueuedBody body = new QueuedBody(bytes.length, () -> {}, () -> {});
        body.add(Unpooled.wrappedBuffer(bytes));
        body.end("");
        return body;
    }

    /** Returns the length of the whole body, or -1 if it is not known. */
    long lengthBytes();

    /**
     * Returns the next piece, which is not empty. The caller must release it and must not modify
     * it.
     *
     * @param onReadable runs once, later, if this call returns null in the state {@code OPEN}
     * @return null if there is no piece now
     */
    @Nullable ByteBuf read(Runnable onReadable);

    /** Returns whether the whole body is in memory, which its pieces share rather than copy. */
    default boolean isStored() {
        return false;
    }

    /** Returns the state after {@link #read} has returned null. */
    State state();

    /** Returns the trailer lines of an ended body, each with its CRLF. */
    default String trailers() {
        return "";
    }

    /** Releases the body, and cancels the callback. May be called again. */
    @Override
    void close();
}
