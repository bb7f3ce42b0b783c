package io.aplomb.platform.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * A stream that divides its bytes into blocks of about 64 KiB. A rolling hash of the contents
 * chooses the boundaries, so an insertion changes only the blocks around it. Closing the stream
 * ends the last block. Not thread-safe.
 *
 * <p>An <em>index</em> has one entry for each block of a file, in order: 16 bytes of the block's
 * SHA-256, and its length in four bytes.
 */
final class Blocks extends OutputStream {
    private static final int HASH_BYTES = 16;
    private static final int ENTRY_BYTES = HASH_BYTES + Integer.BYTES;

    private static final int MIN_BYTES = 32 << 10;
    private static final int MAX_BYTES = 256 << 10;

    /** A block ends where this many leading bits of the rolling hash are zero. */
    private static final int BOUNDARY_BITS = 15;

    /**
     * The term of each byte value in the rolling hash. The JDK specifies this generator's output.
     */
    private static final long[] TERMS =
            LongStream.generate(new Random(0)::nextLong).limit(256).toArray();

    private final Receiver receiver;
    private final Hashes hashes = new Hashes();
    private final byte[] block = new byte[MAX_BYTES];
    private int blockBytes;
    private long rollingHash;

    /** The receiver of the blocks. */
    interface Receiver {
        /** Takes a block and its entry for an index. The array of the block is used again. */
        void accept(byte[] entry, byte[] block, int length) throws IOException;
    }

    Blocks(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Returns the complete entries of an index. */
    static List<byte[]> entries(byte[] index) {
        List<byte[]> entries = new ArrayList<>();
        for (int i = 0; i + ENTRY_BYTES <= index.length; i += ENTRY_BYTES) {
            entries.add(Arrays.copyOfRange(index, i, i + ENTRY_BYTES));
        }
        return entries;
    }

    static int length(byte[] entry) {
        return ByteBuffer.wrap(entry).getInt(HASH_BYTES);
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        for (int next = from; next < from + length; ) {
            int limit = Math.min(from + length, next + MAX_BYTES - blockBytes);
            int boundary = findBoundary(bytes, next, limit);
            int count = (boundary < 0 ? limit : boundary) - next;
            System.arraycopy(bytes, next, block, blockBytes, count);
            blockBytes += count;
            next += count;
            if (boundary >= 0 || blockBytes == MAX_BYTES) {
                endBlock();
            }
        }
    }

    /** Returns the position after the last byte of the block, or -1 if that is not in a range. */
    private int findBoundary(byte[] bytes, int from, int limit) {
        int earliest = from + MIN_BYTES - blockBytes - 1;
        long hash = rollingHash;
        // The hash depends only on the last 64 bytes.
        for (int i = Math.max(from, earliest - Long.SIZE); i < limit; i++) {
            hash = (hash << 1) + TERMS[bytes[i] & 0xff];
            if (hash >>> (Long.SIZE - BOUNDARY_BITS) == 0 && i >= earliest) {
                return i + 1;
            }
        }
        rollingHash = hash;
        return -1;
    }

    private void endBlock() throws IOException {
        int length = blockBytes;
        blockBytes = 0;
        byte[] entry = Arrays.copyOf(hashes.of(block, length), ENTRY_BYTES);
        ByteBuffer.wrap(entry).putInt(HASH_BYTES, length);
        receiver.accept(entry, block, length);
    }

    @Override
    public void close() throws IOException {
        if (blockBytes > 0) {
            endBlock();
        }
    }
}
