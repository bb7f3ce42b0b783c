package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** A body that is compressed or decompressed as it is read. Holds one piece of input at a time. */
abstract sealed class ZlibBody implements BodySource permits GzipBody, GunzipBody {
    /** Bounds the output of one read, however well the input is compressed. */
    static final int PIECE_BYTES = 16 << 10;

    private final BodySource source;
    private State state = State.OPEN;

    ZlibBody(BodySource source) {
        this.source = source;
    }

    /** Takes the next input. Called only after {@link #produce} has returned 0. */
    abstract void consume(byte[] input);

    /** Signals the end of the input, and returns whether it was complete. */
    abstract boolean finish();

    /**
     * Writes output and returns its length, 0 if there is none now, or -1 if the input is corrupt.
     */
    abstract int produce(byte[] output);

    abstract void release();

    @Override
    public final @Nullable ByteBuf read(Runnable onReadable) {
        byte[] output = new byte[PIECE_BYTES];
        while (state != State.FAILED) {
            int length = produce(output);
            if (length > 0) {
                return Unpooled.wrappedBuffer(output, 0, length);
            }
            if (length < 0) {
                state = State.FAILED;
            } else if (state == State.ENDED || !pull(onReadable)) {
                break;
            }
        }
        return null;
    }

    /** Returns false if it has to wait for the source. */
    private boolean pull(Runnable onReadable) {
        ByteBuf piece = source.read(onReadable);
        if (piece != null) {
            consume(ByteBufUtil.getBytes(piece));
            piece.release();
            return true;
        }
        state = source.state() == State.ENDED && !finish() ? State.FAILED : source.state();
        return state != State.OPEN;
    }

    @Override
    public final State state() {
        return state;
    }

    @Override
    public final void close() {
        state = State.FAILED;
        release();
        source.close();
    }
}
