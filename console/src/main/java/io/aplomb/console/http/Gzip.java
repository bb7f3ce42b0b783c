package io.aplomb.console.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Gzip compression (RFC 1952) of response bodies and event streams. */
public final class Gzip {

    /** The name of the content coding. */
    public static final String NAME = "gzip";

    private static final int LEVEL = 4;
    private static final int STEP_BYTES = 16 * 1024;

    private Gzip() {}

    /** Compresses a complete body. */
    public static byte[] compress(byte[] plain) {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        } catch (IOException impossible) {
            throw new UncheckedIOException("in-memory streams do not fail", impossible);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns the header that starts a stream (RFC 1952, section 2.3), without file name or
     * timestamp.
     */
    public static byte[] header() {
        return new byte[] {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    }

    /**
     * Compresses one chunk of a stream. The result has no back-references to earlier data and ends
     * on a byte boundary (RFC 1951, section 3.2.4), so it can be compressed once and sent on every
     * stream.
     */
    public static byte[] compressChunk(byte[] plain) {
        try (Deflater deflater = new Deflater(LEVEL, true)) {
            deflater.setInput(plain);
            var bytes = new ByteArrayOutputStream();
            byte[] step = new byte[STEP_BYTES];
            int size;
            do {
                size = deflater.deflate(step, 0, step.length, Deflater.SYNC_FLUSH);
                bytes.write(step, 0, size);
            } while (size == step.length);
            return bytes.toByteArray();
        }
    }

    /**
     * Returns the bytes that end a stream: an empty final block, and the checksum and length of the
     * uncompressed data (RFC 1952, section 2.3).
     */
    public static byte[] trailer(long crc32, long sizeBytes) {
        return ByteBuffer.allocate(2 + 2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(new byte[] {3, 0})
                .putInt((int) crc32)
                .putInt((int) sizeBytes)
                .array();
    }
}
