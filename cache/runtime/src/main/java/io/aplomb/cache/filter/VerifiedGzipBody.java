package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/** A gzip body that is passed on unchanged, and fails if it cannot be decompressed. */
final class VerifiedGzipBody implements BodySource {
    private final BodySource source;
    private final GunzipBody decoder = new GunzipBody(BodySource.of(new byte[0]));
    private final byte[] scratch = new byte[16 << 10];
    private long remainingBytes;
    private State state = State.OPEN;

    VerifiedGzipBody(BodySource source) {
        this.source = source;
        remainingBytes = source.lengthBytes();
    }

    @Override
    public long lengthBytes() {
        return source.lengthBytes();
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        if (state != State.OPEN) {
            return null;
        }
        ByteBuf piece = source.read(onReadable);
        if (piece == null) {
            state =
                    source.state() == State.ENDED && remainingBytes != 0 && !decoder.finish()
                            ? State.FAILED
                            : source.state();
            return null;
        }
        remainingBytes -= piece.readableBytes();
        // A reader that has all the declared bytes would not notice a later failure.
        if (!decodes(piece) || (remainingBytes == 0 && !decoder.finish())) {
            piece.release();
            state = State.FAILED;
            return null;
        }
        return piece;
    }

    private boolean decodes(ByteBuf piece) {
        decoder.consume(ByteBufUtil.getBytes(piece));
        int produced;
        do {
            produced = decoder.produce(scratch);
        } while (produced > 0);
        return produced == 0 && decoder.produce(scratch) == 0;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public String trailers() {
        return source.trailers();
    }

    @Override
    public void close() {
        state = State.FAILED;
        decoder.close();
        source.close();
    }
}
