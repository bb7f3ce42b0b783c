package io.aplomb.cache.store;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A buddy allocator for the data area of a file. A block's size is a power of two, and its offset
 * is a multiple of its size. Not thread-safe.
 */
final class BlockAllocator {
    static final int MIN_BLOCK_BYTES = 512;
    static final int MAX_BLOCK_BYTES = Body.MAX_SEGMENT_BYTES;

    /** The free blocks of each size, as one bit for each position. */
    private final BitSet[] free = new BitSet[order(MAX_BLOCK_BYTES) + 1];

    /** For each size, a position before which no block is free. */
    private final int[] searchFrom = new int[free.length];

    /**
     * @param sizeBytes a multiple of the largest block, below 1 TiB
     */
    BlockAllocator(long sizeBytes) {
        Arrays.setAll(free, _ -> new BitSet());
        free[free.length - 1].set(0, (int) (sizeBytes / MAX_BLOCK_BYTES));
    }

    /** Returns the size of the smallest block that holds the given number of bytes. */
    static int blockBytes(int sizeBytes) {
        return sizeBytes <= MIN_BLOCK_BYTES
                ? MIN_BLOCK_BYTES
                : Integer.highestOneBit(sizeBytes - 1) << 1;
    }

    static int order(int blockBytes) {
        return Integer.numberOfTrailingZeros(blockBytes / MIN_BLOCK_BYTES);
    }

    /** Takes a block of this size, and returns its offset, or -1 if there is none. */
    long allocate(int blockBytes) {
        for (int order = order(blockBytes); order < free.length; order++) {
            int position = free[order].nextSetBit(searchFrom[order]);
            searchFrom[order] = position < 0 ? free[order].length() : position;
            if (position >= 0) {
                long offset = ((long) position * MIN_BLOCK_BYTES) << order;
                claim(offset, blockBytes);
                return offset;
            }
        }
        return -1;
    }

    /**
     * Takes a particular block. Returns false if a part of it is taken, or lies outside the area.
     */
    boolean claim(long offset, int blockBytes) {
        int wanted = order(blockBytes);
        for (int order = wanted; order < free.length; order++) {
            if (free[order].get(position(offset, order))) {
                free[order].clear(position(offset, order));
                for (int half = order - 1; half >= wanted; half--) {
                    markFree(half, position(offset, half) ^ 1);
                }
                return true;
            }
        }
        return false;
    }

    void free(long offset, int blockBytes) {
        int order = order(blockBytes);
        for (; order < free.length - 1 && free[order].get(position(offset, order) ^ 1); order++) {
            free[order].clear(position(offset, order) ^ 1);
        }
        markFree(order, position(offset, order));
    }

    private void markFree(int order, int position) {
        free[order].set(position);
        searchFrom[order] = Math.min(searchFrom[order], position);
    }

    private static int position(long offset, int order) {
        return (int) ((offset / MIN_BLOCK_BYTES) >> order);
    }
}
