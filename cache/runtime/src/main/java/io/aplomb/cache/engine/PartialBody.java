package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.rules.ByteRange;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** One range of another body. */
final class PartialBody implements BodySource {
    private final BodySource whole;
    private final long lengthBytes;
    private long skipBytes;
    private long remainingBytes;

    PartialBody(BodySource whole, ByteRange range) {
        this.whole = whole;
        this.lengthBytes = range.lengthBytes();
        if (whole instanceof SlicedResponse sliced) {
            sliced.seek(range.firstByte());
        } else {
            skipBytes = range.firstByte();
        }
        this.remainingBytes = lengthBytes;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        ByteBuf piece = remainingBytes == 0 ? null : whole.read(onReadable);
        while (piece != null && piece.readableBytes() <= skipBytes) {
            skipBytes -= piece.readableBytes();
            piece.release();
            piece = whole.read(onReadable);
        }
        if (piece == null) {
            return null;
        }
        int count = (int) Math.min(piece.readableBytes() - skipBytes, remainingBytes);
        ByteBuf part = piece.retainedSlice(piece.readerIndex() + (int) skipBytes, count);
        piece.release();
        skipBytes = 0;
        remainingBytes -= count;
        return part;
    }

    @Override
    public State state() {
        return remainingBytes == 0 ? State.ENDED : whole.state();
    }

    @Override
    public void close() {
        whole.close();
    }
}
