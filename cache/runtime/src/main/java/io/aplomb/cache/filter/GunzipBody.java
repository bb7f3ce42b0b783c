package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * The content of a body with one gzip member (RFC 1952). A wrong checksum or further data fails it.
 */
final class GunzipBody extends ZlibBody {
    private static final int FIXED_HEADER_BYTES = 10;
    private static final int TRAILER_BYTES = 8;

    /** The extra field alone may have 64 KiB. */
    private static final int MAX_HEADER_BYTES = 128 << 10;

    private static final int HAS_CRC = 2;
    private static final int HAS_EXTRA = 4;
    private static final int HAS_NAME = 8;
    private static final int HAS_COMMENT = 16;

    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();

    /** The input that the inflater has not taken: a part of the header, data, or the trailer. */
    private ByteBuffer input = ByteBuffer.allocate(0);

    private boolean inHeader = true;

    private final long lengthBytes;

    GunzipBody(BodySource source) {
        this(source, -1);
    }

    /**
     * @param lengthBytes the length that the trailer states, or -1 if it is not known yet
     */
    GunzipBody(BodySource source, long lengthBytes) {
        super(source);
        this.lengthBytes = lengthBytes;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    void consume(byte[] piece) {
        input =
                ByteBuffer.allocate(input.remaining() + piece.length)
                        .put(input)
                        .put(piece)
                        .flip()
                        .order(ByteOrder.LITTLE_ENDIAN);
        if (inHeader && input.limit() >= FIXED_HEADER_BYTES && hasMagic()) {
            int end = headerEnd();
            inHeader = end > input.limit();
            input.position(inHeader ? 0 : end);
        }
        if (!inHeader) {
            inflater.setInput(input);
        }
    }

    private boolean hasMagic() {
        return input.get(0) == 0x1F && input.get(1) == (byte) 0x8B && input.get(2) == 8;
    }

    /** Returns the length of the header, or more than there is if it is incomplete. */
    private int headerEnd() {
        int flags = input.get(3);
        int at = FIXED_HEADER_BYTES;
        if ((flags & HAS_EXTRA) != 0) {
            at += 2 + (at + 2 <= input.limit() ? Short.toUnsignedInt(input.getShort(at)) : 0);
        }
        for (int strings = Integer.bitCount(flags & (HAS_NAME | HAS_COMMENT));
                strings > 0;
                strings--) {
            while (at < input.limit() && input.get(at) != 0) {
                at++;
            }
            at++;
        }
        return (flags & HAS_CRC) == 0 ? at : at + 2;
    }

    @Override
    int produce(byte[] output) {
        if (inHeader) {
            return input.limit() > MAX_HEADER_BYTES
                            || (input.limit() >= FIXED_HEADER_BYTES && !hasMagic())
                    ? -1
                    : 0;
        }
        if (inflater.finished()) {
            return input.remaining() > TRAILER_BYTES ? -1 : 0;
        }
        try {
            int length = inflater.inflate(output);
            crc.update(output, 0, length);
            return length;
        } catch (DataFormatException _) {
            return -1;
        }
    }

    @Override
    boolean finish() {
        if (inHeader) {
            return !input.hasRemaining();
        }
        return inflater.finished()
                && input.remaining() == TRAILER_BYTES
                && input.getInt() == (int) crc.getValue()
                && input.getInt() == (int) inflater.getBytesWritten();
    }

    @Override
    void release() {
        inflater.end();
    }
}
