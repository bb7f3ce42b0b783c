package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Incremental encoder of one body into a content coding. Confined to one event loop. */
final class Encoder {

    /** RFC 1952 section 2.3: deflate, no file name, no timestamp, OS Unix. */
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 3};

    /** RFC 1950 section 2.2: deflate with a window of 32 KiB. */
    private static final int ZLIB_HEADER = 0x7801;

    private final Algorithm algorithm;
    private final Compressor compressor;
    private final @Nullable Checksum checksum;
    private boolean headerWritten;
    private long inputBytes;

    /**
     * Creates an encoder.
     *
     * @param compressor a fresh raw deflate compressor, which the caller continues to own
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

    /** Encodes {@code count} body bytes from {@code in}. */
    void encode(ByteBuf in, int count, ByteBuf out) {
        if (algorithm == Algorithm.IDENTITY) {
            out.writeBytes(in, count);
            return;
        }
        writeHeaderOnce(out);
        ByteBuffer piece = in.nioBuffer(in.readerIndex(), count);
        if (checksum != null) {
            checksum.update(piece.duplicate());
        }
        compressor.write(piece, out);
        in.skipBytes(count);
        inputBytes += count;
    }

    /** Outputs all pending data so that the client can decode it now. */
    void flush(ByteBuf out) {
        if (algorithm != Algorithm.IDENTITY) {
            compressor.flush(out);
        }
    }

    /** Ends the body and writes the trailer. */
    void finish(ByteBuf out) {
        if (algorithm == Algorithm.IDENTITY) {
            return;
        }
        writeHeaderOnce(out);
        compressor.finish(out);
        if (checksum instanceof CRC32) {
            out.writeIntLE((int) checksum.getValue()).writeIntLE((int) inputBytes);
        } else if (checksum != null) {
            out.writeInt((int) checksum.getValue());
        }
    }

    private void writeHeaderOnce(ByteBuf out) {
        if (headerWritten) {
            return;
        }
        headerWritten = true;
        switch (algorithm) {
            case GZIP -> out.writeBytes(GZIP_HEADER);
            case DEFLATE -> out.writeShort(ZLIB_HEADER);
            case RAW_DEFLATE, IDENTITY -> {}
        }
    }
}
