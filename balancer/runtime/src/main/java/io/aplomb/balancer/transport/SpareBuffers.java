package io.aplomb.balancer.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

/**
 * The buffers that one loop uses again and again: one for reads, and one for each head that a round
 * writes. The pool hands out the buffer that has rested longest, through two queues; these are
 * still in the processor's cache.
 *
 * <p>Borrowers release them like any other buffer. One reference stays here, so a count of one
 * means that a buffer is free; one that is not free when its turn comes is left to its borrowers
 * for good.
 *
 * <p>For the loop's own thread.
 */
final class SpareBuffers {

    static final int SMALL_BYTES = 1024;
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

    private final @Nullable ByteBuf[] kept = new ByteBuf[1 + MAX_SMALL];
    private int smallLent;

    /** Those of the calling loop; they are released when its thread ends. */
    static SpareBuffers current() {
        return OF_THREAD.get();
    }

    /**
     * An empty buffer of that capacity, for bytes that are mostly consumed before the next read.
     */
    ByteBuf forRead(ByteBufAllocator allocator, int bytes) {
        return lend(FOR_READS, allocator, bytes);
    }

    /** An empty buffer of at least that capacity, for bytes that are sent in this round. */
    ByteBuf forWrite(ByteBufAllocator allocator, int bytes) {
        return bytes <= SMALL_BYTES && smallLent < MAX_SMALL
                ? lend(++smallLent, allocator, SMALL_BYTES)
                : allocator.ioBuffer(bytes);
    }

    /** What the last round wrote has gone to the kernel. */
    void beginRound() {
        smallLent = 0;
    }

    private ByteBuf lend(int place, ByteBufAllocator allocator, int bytes) {
        ByteBuf former = kept[place];
        if (former != null && former.refCnt() == 1 && former.capacity() == bytes) {
            return former.clear().retain();
        }
        drop(place);
        ByteBuf fresh = allocator.ioBuffer(bytes);
        kept[place] = fresh;
        return fresh.retain();
    }

    private void drop(int place) {
        ByteBuf former = kept[place];
        kept[place] = null;
        if (former != null) {
            former.release();
        }
    }

    void close() {
        for (int place = 0; place < kept.length; place++) {
            drop(place);
        }
    }
}
