package io.aplomb.cache.store;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The memory outside the heap that the bodies of one store use. Thread-safe. */
final class BodyMemory {
    private static final int PAGE_BYTES = 8192;

    /** Chunks of 4 MiB are requested from the system, and returned when they are empty. */
    private static final int CHUNK_ORDER = 9;

    /** One arena without thread caches, so that a freed segment is available to every loop. */
    private static final ByteBufAllocator ALLOCATOR =
            new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, CHUNK_ORDER, 0, 0, false);

    private final AtomicLong usedBytes = new AtomicLong();

    private final @Nullable StorageFile file;

    /**
     * @param file provides the segments for as long as it has room, or null
     */
    BodyMemory(@Nullable StorageFile file) {
        this.file = file;
    }

    boolean hasFile() {
        return file != null;
    }

    /**
     * Allocates a segment. Its capacity is all that it occupies, and in a file may be less than
     * wanted.
     */
    ByteBuf allocate(int wantedBytes) {
        ByteBuf segment = file == null ? null : file.allocate(wantedBytes);
        if (segment == null) {
            segment = ALLOCATOR.directBuffer(wantedBytes);
            segment.capacity(segment.maxFastWritableBytes());
        }
        usedBytes.addAndGet(segment.capacity());
        return segment;
    }

    /** Returns the segment that a record names, or null if it is invalid or taken. */
    @Nullable ByteBuf claim(StorageFile.Block block) {
        ByteBuf segment = requireNonNull(file).claim(block);
        usedBytes.addAndGet(segment == null ? 0 : segment.capacity());
        return segment;
    }

    /** Frees a segment. Slices that are still queued for a socket keep it until they are sent. */
    void free(ByteBuf segment) {
        usedBytes.addAndGet(-segment.capacity());
        if (file == null || !file.free(segment)) {
            segment.release();
        }
    }

    long usedBytes() {
        return usedBytes.get();
    }
}
