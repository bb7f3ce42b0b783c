package io.aplomb.balancer.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

/**
 * Reusable buffers of one loop: one for reads, and one for each head written in a round. Netty's
 * pool returns the least recently used buffer, through two queues, whereas these are still in the
 * CPU cache.
 *
 * <p>Borrowers release them like any other buffer. This class keeps one reference, so a count of
 * one means that a buffer is free. A buffer that is still in use when needed is left to its
 * borrowers and replaced.
 *
 * <p>Confined to one event loop.
 */
public final class SpareBuffers {

    /** Capacity of a write buffer. */
    public static final int SMALL_BYTES = 1024;

    static final int MAX_SMALL = 128;

    private static final int FOR_READS = 0;

    private static final FastThreadLocal<SpareBuffers> OF_THREAD =
            new FastThreadLocal<>() {
                @Override
                protected SpareBuffers initialValue() {
                    return new SpareBuffers();
                }

                @Override
                protected void onRemoval(SpareBuffers spares) {
                    spares.close();
                }
            };

    private final @Nullable ByteBuf[] buffers = new ByteBuf[1 + MAX_SMALL];
    private int smallLent;

    SpareBuffers() {}

    /** Returns the calling loop's buffers, which are released when its thread ends. */
    public static SpareBuffers current() {
        return OF_THREAD.get();
    }

    /**
     * Returns an empty buffer of this capacity, for data that is usually consumed before the next
     * read.
     */
    ByteBuf forRead(ByteBufAllocator allocator, int bytes) {
        return lend(FOR_READS, allocator, bytes);
    }

    /** Returns an empty buffer of at least this capacity, for data sent in this round. */
    public ByteBuf forWrite(ByteBufAllocator allocator, int bytes) {
        return bytes <= SMALL_BYTES && smallLent < MAX_SMALL
                ? lend(++smallLent, allocator, SMALL_BYTES)
                : allocator.ioBuffer(bytes);
    }

    /** Makes the write buffers available again, since the last round's output has been flushed. */
    public void startRound() {
        smallLent = 0;
    }

    private ByteBuf lend(int slot, ByteBufAllocator allocator, int bytes) {
        ByteBuf previous = buffers[slot];
        if (previous != null && previous.refCnt() == 1 && previous.capacity() == bytes) {
            return previous.clear().retain();
        }
        drop(slot);
        ByteBuf fresh = allocator.ioBuffer(bytes);
        buffers[slot] = fresh;
        return fresh.retain();
    }

    private void drop(int slot) {
        ByteBuf previous = buffers[slot];
        buffers[slot] = null;
        if (previous != null) {
            previous.release();
        }
    }

    void close() {
        for (int slot = 0; slot < buffers.length; slot++) {
            drop(slot);
        }
    }
}
