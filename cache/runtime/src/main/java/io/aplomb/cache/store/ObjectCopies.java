package io.aplomb.cache.store;

import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.base.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The exchange of a store's hot objects with the store of the same name on another balancer.
 * Thread-safe.
 *
 * @param cache the name of the store
 */
public record ObjectCopies(String cache, Store store) {
    /** Bounds the list of hot objects, which every other balancer reads every few seconds. */
    static final int MAX_OFFERED = 2000;

    /**
     * Bounds the time for which the search for hot objects holds the lock of the eviction policy.
     */
    private static final int MAX_EXAMINED_KEYS = 20_000;

    /** Bounds the same list in bytes. An object with a longer key is not offered. */
    private static final int MAX_KEY_CHARS = 1024;

    /** The first byte of a copy. It must change with the format of {@link SavedObject}. */
    private static final int FORMAT = 1;

    /**
     * Returns the objects with the most hits, most first. A copy has none until it is requested.
     */
    public List<HotObject> hottest() {
        record Ranked(long hits, CachedObject object) {}
        return store.index.hottest(MAX_EXAMINED_KEYS).stream()
                .filter(object -> object.hits() > 0 && isOffered(object))
                .map(object -> new Ranked(object.hits(), object))
                .sorted(Comparator.comparingLong(Ranked::hits).reversed())
                .limit(MAX_OFFERED)
                .map(ranked -> describe(ranked.object()))
                .toList();
    }

    private boolean isOffered(CachedObject object) {
        return object.body != null
                && object.key.length() <= MAX_KEY_CHARS
                && sizeBytes(object) <= HotObject.MAX_BYTES
                && store.isCleared(object);
    }

    private HotObject describe(CachedObject object) {
        return new HotObject(
                cache,
                object.key,
                object.description().variant().hashCode(),
                object.lifetime().originMs(),
                sizeBytes(object));
    }

    /** Includes the key, the tags and the variant, and is the same wherever the body is stored. */
    private static long sizeBytes(CachedObject object) {
        return object.key.length() + object.descriptionBytes() + object.lengthBytes();
    }

    /** Returns the offered objects to copy, from the first ones that fit into half of the store. */
    public List<HotObject> missing(List<HotObject> offered) {
        List<HotObject> missing = new ArrayList<>();
        long roomBytes = store.limits().sizeBytes() / 2;
        for (HotObject each : offered) {
            if (each.cache().equals(cache)
                    && each.sizeBytes() <= Math.min(roomBytes, store.limits().maxObjectBytes())) {
                roomBytes -= each.sizeBytes();
                if (store.lacks(each.key(), each.variant(), each.originMs())) {
                    missing.add(each);
                }
            }
        }
        return missing;
    }

    /** Returns a copy of an offered object; empty if it has been replaced or invalidated since. */
    public Optional<ObjectCopy> copy(HotObject wanted) {
        return store.objects(wanted.key()).stream()
                .filter(object -> describe(object).equals(wanted) && isOffered(object))
                .findFirst()
                .flatMap(this::encode);
    }

    private Optional<ObjectCopy> encode(CachedObject object) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OpenObject opened = object.open(Runnable::run);
                DataOutputStream out = new DataOutputStream(bytes)) {
            if (opened == null) {
                return Optional.empty();
            }
            out.writeByte(FORMAT);
            new SavedObject(
                            0,
                            object.name(),
                            object.description(),
                            object.lifetime(),
                            0,
                            List.of(),
                            Objects.requireNonNull(object.body).summary())
                    .writeTo(out);
            ByteBuf piece;
            while ((piece = opened.body().read(() -> {})) != null) {
                piece.readBytes(out, piece.readableBytes()).release();
            }
        } catch (IOException textTooLong) {
            return Optional.empty();
        }
        return Optional.of(new ObjectCopy(cache, Bytes.of(bytes.toByteArray())));
    }

    /**
     * Stores a copy, unless there was an invalidation since a version of the store's outbox.
     *
     * @throws IOException if the copy is malformed, or has the format of another program version
     */
    public void add(ObjectCopy copy, long version) throws IOException {
        DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(copy.content().toArray()));
        if (in.readByte() != FORMAT) {
            throw new IOException("the copy of an object has an unknown format");
        }
        SavedObject saved = SavedObject.readFrom(in);
        byte[] content = in.readAllBytes();
        if (content.length != saved.body().lengthBytes()) {
            throw new IOException("the copy of an object is truncated");
        }
        String trailers = saved.body().trailers();
        Body body = new Body(store.memory, trailers.isEmpty() ? content.length : -1);
        try {
            body.append(Unpooled.wrappedBuffer(content));
            body.end(BodySource.State.ENDED, trailers);
            if (store.index.makeRoom()) {
                store.addCopy(saved, body, version);
            }
        } finally {
            body.release();
            store.index.makeRoom();
        }
    }
}
