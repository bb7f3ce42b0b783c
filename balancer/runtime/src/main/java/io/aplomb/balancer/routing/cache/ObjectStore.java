package io.aplomb.balancer.routing.cache;

import io.aplomb.http.caching.SelectingFields;
import io.aplomb.http.caching.Variant;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Memory-bounded store of responses by key and variant, shared by all event loops. The caller
 * decides what to store and for how long.
 *
 * <p>Lookups are lock-free: they read an immutable list from a concurrent map and set a flag.
 * Changes hold the store's monitor. Eviction uses the second-chance approximation of LRU: the
 * oldest entry is evicted unless it has been used since it was last the oldest.
 *
 * <p>Entries are reference-counted. Their blocks count against the budget from the first byte
 * received until the last reader finishes, so slow servers and clients cannot make the store exceed
 * it.
 */
final class ObjectStore {

    /** The unit of accounting, as in HAProxy. */
    static final int BLOCK_BYTES = 1024;

    /** Bounds the time that the monitor is held when all entries are in use. */
    private static final int MAX_SECOND_CHANCES = 256;

    private final long maxObjectBytes;
    private final int maxVariants;
    private final AtomicLong freeBlocks;
    private final Map<String, List<Entry>> index = new ConcurrentHashMap<>();

    /** The indexed entries in eviction order. */
    private final SequencedSet<Entry> queue = new LinkedHashSet<>();

    ObjectStore(long totalBytes, long maxObjectBytes, int maxVariants) {
        this.freeBlocks = new AtomicLong(totalBytes / BLOCK_BYTES);
        this.maxObjectBytes = maxObjectBytes;
        this.maxVariants = maxVariants;
    }

    /**
     * Returns a complete, unexpired response that matches the request, or null. The caller must
     * release it.
     */
    @Nullable Entry find(String key, SelectingFields request, long nowNs) {
        for (Entry entry : variants(key)) {
            if (entry.complete
                    && !entry.metadata.isExpired(nowNs)
                    && entry.metadata.variant().matches(request)
                    && entry.retain()) {
                entry.used = true;
                return entry;
            }
        }
        return null;
    }

    /**
     * Starts storing a response, replacing those that match its request.
     *
     * @param bodyBytes the announced body length, or 0 if unknown
     * @return the entry, which the caller must fill and release; null if there is no space or the
     *     variant already exists
     */
    synchronized @Nullable Entry create(
            Metadata metadata, SelectingFields request, long bodyBytes, long nowNs) {
        for (Entry other : variants(metadata.key())) {
            Variant variant = other.metadata.variant();
            if (other.metadata.isExpired(nowNs) || (other.complete && variant.matches(request))) {
                remove(other);
            } else if (variant.equals(metadata.variant())) {
                return null;
            }
        }
        Entry entry = new Entry(metadata);
        if (variants(metadata.key()).size() >= maxVariants
                || bodyBytes > maxObjectBytes - metadata.sizeBytes()
                || !entry.grow(metadata.sizeBytes())) {
            return null;
        }
        List<Entry> more = new ArrayList<>(variants(metadata.key()));
        more.add(entry);
        index.put(metadata.key(), List.copyOf(more));
        queue.add(entry);
        return entry;
    }

    /** Removes all variants of a key, including those still being stored. */
    synchronized void invalidate(String key) {
        variants(key).forEach(this::remove);
    }

    /** Returns a snapshot of the entries. */
    List<Entry> entries() {
        return index.values().stream().flatMap(List::stream).toList();
    }

    long freeBlocks() {
        return freeBlocks.get();
    }

    private List<Entry> variants(String key) {
        return index.getOrDefault(key, List.of());
    }

    private synchronized void remove(Entry entry) {
        if (!queue.remove(entry)) {
            return;
        }
        String key = entry.metadata.key();
        List<Entry> remaining = variants(key).stream().filter(other -> other != entry).toList();
        if (remaining.isEmpty()) {
            index.remove(key);
        } else {
            index.put(key, remaining);
        }
        entry.dropReference();
    }

    private synchronized boolean reserve(long blocks) {
        int secondChances = MAX_SECOND_CHANCES;
        while (freeBlocks.get() < blocks) {
            if (queue.isEmpty()) {
                return false;
            }
            Entry oldest = queue.getFirst();
            boolean held = oldest.holders() > 0;
            if ((held || oldest.used) && secondChances > 0) {
                secondChances--;
                oldest.used = false;
                queue.addLast(oldest);
            } else if (held) {
                return false;
            } else {
                remove(oldest);
            }
        }
        freeBlocks.addAndGet(-blocks);
        return true;
    }

    /** One cached response. Until it is complete, only the writing thread may access its body. */
    final class Entry {
        private final Metadata metadata;
        private final StoredBody body = new StoredBody();

        /** Starts at 2: one for the index and one for the writer. */
        private final AtomicInteger references = new AtomicInteger(2);

        private final AtomicLong sizeBytes = new AtomicLong();
        private volatile boolean complete;
        private volatile boolean used;

        private Entry(Metadata metadata) {
            this.metadata = metadata;
        }

        Metadata metadata() {
            return metadata;
        }

        StoredBody body() {
            return body;
        }

        long sizeBytes() {
            return sizeBytes.get();
        }

        long blocks() {
            return Math.ceilDiv(sizeBytes(), BLOCK_BYTES);
        }

        /** Returns the number of writers and readers of an indexed entry. */
        int holders() {
            return Math.max(0, references.get() - 1);
        }

        /**
         * Appends body data. Returns false if it does not fit, after which the entry can only be
         * released.
         */
        boolean append(ByteBuf data) {
            if (!grow(data.readableBytes())) {
                return false;
            }
            body.append(data);
            return true;
        }

        /** Completes the body, which makes the entry visible to lookups. */
        void finish(String trailers) {
            if (grow(trailers.length())) {
                body.finish(trailers);
                complete = true;
            }
        }

        /** Releases the caller's reference. An incomplete entry is removed. */
        void release() {
            if (!complete) {
                remove(this);
            }
            dropReference();
        }

        private boolean grow(long bytes) {
            long size = sizeBytes() + bytes;
            long more = Math.ceilDiv(size, BLOCK_BYTES) - blocks();
            if (size > maxObjectBytes || (more > 0 && !reserve(more))) {
                return false;
            }
            sizeBytes.set(size);
            return true;
        }

        private boolean retain() {
            return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
        }

        private void dropReference() {
            if (references.decrementAndGet() == 0) {
                freeBlocks.addAndGet(blocks());
            }
        }
    }
}
