package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** The gzip form of a body (RFC 1952). Each piece is flushed, so that streaming is not delayed. */
final class GzipBody extends ZlibBody {
    private static final byte[] HEADER = {
        0x1F, (byte) 0x8B, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 3
    };

    private final Deflater deflater;
    private final CRC32 crc = new CRC32();
    private boolean headerSent;
    private boolean drained = true;
    private boolean finishing;
    private boolean trailerSent;

    GzipBody(BodySource source, int level) {
        super(source);
        deflater = new Deflater(level, true);
    }

    @Override
    public long lengthBytes() {
        return -1;
    }

    @Override
    void consume(byte[] input) {
        crc.update(input);
        deflater.setInput(input);
        drained = false;
    }

    @Override
    boolean finish() {
        deflater.finish();
        finishing = true;
        return true;
    }

    @Override
    int produce(byte[] output) {
        if (!headerSent) {
            headerSent = true;
            return ByteBuffer.wrap(output).put(HEADER).position();
        }
        if (finishing ? !deflater.finished() : !drained) {
            int length = deflater.deflate(output, 0, output.length, Deflater.SYNC_FLUSH);
            drained = length < output.length;
            if (length > 0) {
                return length;
            }
        }
        if (!deflater.finished() || trailerSent) {
            return 0;
        }
        trailerSent = true;
        return ByteBuffer.wrap(output)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) crc.getValue())
                .putInt((int) deflater.getBytesRead())
                .position();
    }

    @Override
    void release() {
        deflater.end();
    }
}
