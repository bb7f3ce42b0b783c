package io.aplomb.balancer.routing.cache;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A body whose producer adds pieces as they arrive. Confined to one event loop. */
public final class QueuedBody implements BodySource {
    private final long lengthBytes;
    private final Runnable onEmpty;
    private final Runnable onClose;
    private final ArrayDeque<ByteBuf> pieces = new ArrayDeque<>(2);
    private @Nullable Runnable reader;
    private State state = State.OPEN;
    private String trailers = "";

    /**
     * Creates an empty body.
     *
     * @param onEmpty runs when the reader has taken all pieces and waits for more
     * @param onClose runs if the reader closes the body before its end
     */
    public QueuedBody(long lengthBytes, Runnable onEmpty, Runnable onClose) {
        this.lengthBytes = lengthBytes;
        this.onEmpty = onEmpty;
        this.onClose = onClose;
    }

    /** Takes ownership of a piece. The reader sees it after {@link #wakeReader} at the latest. */
    public void add(ByteBuf piece) {
        if (state == State.OPEN && piece.isReadable()) {
            pieces.add(piece);
        } else {
            piece.release();
        }
    }

    /** Marks the body as complete. */
    public void end(String trailerLines) {
        trailers = trailerLines;
        state = state == State.OPEN ? State.ENDED : state;
    }

    /** Marks the body as truncated, unless it is complete. */
    public void fail() {
        state = state == State.OPEN ? State.FAILED : state;
    }

    /** Returns whether the reader has taken all pieces and waits for more. */
    public boolean isReaderWaiting() {
        return reader != null;
    }

    /** Calls the reader if it is waiting. */
    public void wakeReader() {
        Runnable waiting = reader;
        reader = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        ByteBuf piece = pieces.poll();
        if (piece == null && state == State.OPEN) {
            reader = onReadable;
            onEmpty.run();
        }
        return piece;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public String trailers() {
        return trailers;
    }

    @Override
    public void close() {
        reader = null;
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        if (state == State.OPEN) {
            state = State.FAILED;
            onClose.run();
        }
    }
}
