package io.aplomb.cache.store;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.policy.ObjectView;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.cache.rules.Variant;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A stored response, or a mark that the last response for a key was not storable. Thread-safe; only
 * its lifetime and counters change.
 */
public final class CachedObject implements ObjectView {
    /** Heap used by this object, its lifetime, its body's bookkeeping and its head's list. */
    private static final int OVERHEAD_BYTES = 448;

    /** Heap used by a tag here and in the store's tag index, besides its text. */
    private static final int TAG_OVERHEAD_BYTES = 320;

    /** Deflate expands by at most 1,032 times, so such a body yields less than 2^32 bytes. */
    private static final int MAX_EXACT_GZIP_BYTES = 4_000_000;

    /** The meaning of an object for a lookup. */
    public enum Kind {
        RESPONSE,
        /** Requests fetch without waiting for each other, and a storable response replaces it. */
        HIT_FOR_MISS,
        /** Requests bypass the cache. */
        HIT_FOR_PASS
    }

    /**
     * The constant part of an object.
     *
     * @param unedited the head that a 304 updates; the same as {@code head} unless rules edited
     *     that
     * @param reason why a mark is not a response; empty for a response
     */
    public record Description(
            Kind kind,
            StoredHead head,
            StoredHead unedited,
            Variant variant,
            Set<String> tags,
            boolean esi,
            String reason) {}

    /**
     * The identity of an object.
     *
     * @param url the URL for which it was fetched, or empty if that is the first line of the key
     */
    record Name(String key, String url) {
        String shownUrl() {
            return url.isEmpty() ? key.split("\n", 2)[0] : url;
        }
    }

    final String key;
    private final String url;
    final @Nullable Body body;

    /** The number of the newest ban that is known not to match, nor any older one. */
    volatile long clearedBan;

    private final Description description;
    private final AtomicLong hits = new AtomicLong();
    private volatile Lifetime lifetime;

    CachedObject(
            Name name,
            Description description,
            Lifetime lifetime,
            @Nullable Body body,
            long clearedBan) {
        this.key = name.key();
        this.url = name.url();
        this.description = description;
        this.lifetime = lifetime;
        this.body = body;
        this.clearedBan = clearedBan;
    }

    public String key() {
        return key;
    }

    Name name() {
        return new Name(key, url);
    }

    /** Returns the URL for which the object was fetched. */
    public String url() {
        return name().shownUrl();
    }

    public Description description() {
        return description;
    }

    @Override
    public StoredHead head() {
        return description.head();
    }

    @Override
    public Lifetime lifetime() {
        return lifetime;
    }

    void lifetime(Lifetime changed) {
        lifetime = changed;
    }

    @Override
    public long hits() {
        return hits.get();
    }

    void countHit() {
        hits.incrementAndGet();
    }

    @Override
    public boolean isEsi() {
        return description.esi();
    }

    /** Returns the length of the body received so far. */
    public long lengthBytes() {
        return body == null ? 0 : body.lengthBytes();
    }

    @Override
    public long gunzippedBytes() {
        return body == null || body.lengthBytes() > MAX_EXACT_GZIP_BYTES
                ? -1
                : body.lastUnsignedInt();
    }

    /** Returns whether the body is still being fetched. */
    public boolean isArriving() {
        return body != null && body.isArriving();
    }

    /** Returns the number of responses that are being sent from this object. */
    public int readers() {
        return body == null ? 0 : body.readers();
    }

    /** Opens the body for an event loop. Returns null for a mark, or if the body has been freed. */
    public @Nullable OpenObject open(Executor loop) {
        BodySource reader = body == null ? null : body.open(loop);
        return reader == null ? null : new OpenObject(this, reader);
    }

    /** Returns the memory that the object uses, with an estimate for the part on the heap. */
    public long sizeBytes() {
        return heapBytes() + (body == null ? 0 : body.capacityBytes());
    }

    long heapBytes() {
        return descriptionBytes() + (body == null ? 0 : body.heapBytes());
    }

    /** Returns an estimate of the heap that the object uses without its key and its body. */
    long descriptionBytes() {
        long bytes =
                (long) OVERHEAD_BYTES
                        + url.length()
                        + head().heapBytes()
                        + description.variant().heapBytes();
        if (!description.unedited().equals(head())) {
            bytes += description.unedited().heapBytes();
        }
        for (String tag : description.tags()) {
            bytes += TAG_OVERHEAD_BYTES + tag.length();
        }
        return bytes;
    }
}
