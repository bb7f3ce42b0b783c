package io.aplomb.cache.store;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.concurrent.atomic.AtomicLong;

/** The memory outside the heap that the bodies of one store use. Thread-safe. */
final class BodyMemory {
    private static final int PAGE_BYTES = 8192;

    /** Chunks of 4 MiB are requested from the system, and returned when they are empty. */
    private static final int CHUNK_ORDER = 9;

    /** One arena without thread caches, so that a freed segment is available to every loop. */
    private static final ByteBufAllocator ALLOCATOR =
            new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, CHUNK_ORDER, 0, 0, false);

    private final AtomicLong usedBytes = new AtomicLong();

    /** Allocates a segment of at least the given size. Its capacity is all that it occupies. */
    ByteBuf allocate(int sizeBytes) {
        ByteBuf segment = ALLOCATOR.directBuffer(sizeBytes);
        segment.capacity(segment.maxFastWritableBytes());
        usedBytes.addAndGet(segment.capacity());
        return segment;
    }

    /** Frees a segment. Slices that are still queued for a socket keep it until they are sent. */
    void free(ByteBuf segment) {
        usedBytes.addAndGet(-segment.capacity());
        segment.release();
    }

    long usedBytes() {
        return usedBytes.get();
    }
}
