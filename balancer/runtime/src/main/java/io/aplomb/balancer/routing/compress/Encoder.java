package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Turns one body into its compressed form, piece by piece. For the thread of its loop. */
final class Encoder {

    /** RFC 1952 section 2.3: deflate, no name, no time, from Unix. */
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 3};

    /** RFC 1950 section 2.2: deflate with a window of 32 KiB. */
    private static final int ZLIB_HEADER = 0x7801;

    private final Algorithm algorithm;
    private final Compressor compressor;
    private final @Nullable Checksum checksum;
    private boolean begun;
    private long taken;

    /**
     * @param compressor without a wrapping of its own, at its beginning; borrowed
     */
    Encoder(Algorithm algorithm, Compressor compressor) {
        this.algorithm = algorithm;
        this.compressor = compressor;
        this.checksum =
                switch (algorithm) {
                    case GZIP -> new CRC32();
                    case DEFLATE -> new Adler32();
                    case RAW_DEFLATE, IDENTITY -> null;
                };
    }

    /** Takes so many octets of the body from {@code in}. */
    void take(ByteBuf in, int count, ByteBuf out) {
        if (algorithm == Algorithm.IDENTITY) {
            out.writeBytes(in, count);
            return;
        }
        begin(out);
        ByteBuffer piece = in.nioBuffer(in.readerIndex(), count);
        if (checksum != null) {
            checksum.update(piece.duplicate());
        }
        compressor.write(piece, out);
        in.skipBytes(count);
        taken += count;
    }

    /** Gives out all that was taken, so that the client can read it now. */
    void flush(ByteBuf out) {
        if (algorithm != Algorithm.IDENTITY) {
            compressor.flush(out);
        }
    }

    /** The body is complete. */
    void finish(ByteBuf out) {
        if (algorithm == Algorithm.IDENTITY) {
            return;
        }
        begin(out);
        compressor.finish(out);
        if (checksum instanceof CRC32) {
            out.writeIntLE((int) checksum.getValue()).writeIntLE((int) taken);
        } else if (checksum != null) {
            out.writeInt((int) checksum.getValue());
        }
    }

    private void begin(ByteBuf out) {
        if (begun) {
            return;
        }
        begun = true;
        switch (algorithm) {
            case GZIP -> out.writeBytes(GZIP_HEADER);
            case DEFLATE -> out.writeShort(ZLIB_HEADER);
            case RAW_DEFLATE, IDENTITY -> {}
        }
    }
}
