package io.aplomb.daemon.cache;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import io.aplomb.balancer.routing.cache.CacheReplica;
import io.aplomb.base.Bytes;
import io.aplomb.linux.nftables.Batch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A cache that records what it is given. */
final class FakeReplica implements CacheReplica {
    final BlockingQueue<CacheInvalidation> requested = new LinkedBlockingQueue<>();
    final List<CacheInvalidation> applied = new CopyOnWriteArrayList<>();
    final List<HotObject> hot = new CopyOnWriteArrayList<>();
    final Set<String> copied = ConcurrentHashMap.newKeySet();
    final AtomicInteger comparisons = new AtomicInteger();
    volatile boolean refusesInvalidations;

    @Override
    public Batch take(long acknowledged) throws IOException {
        try {
            return new Batch(1, List.of(requested.take()));
        } catch (InterruptedException closed) {
            throw new InterruptedIOException();
        }
    }

    @Override
    public void apply(List<CacheInvalidation> invalidations) throws IOException {
        if (refusesInvalidations) {
            throw new IOException("the data plane is not running");
        }
        applied.addAll(invalidations);
    }

    @Override
    public Optional<Long> version() {
        return Optional.of(1L);
    }

    @Override
    public List<HotObject> hottest() {
        return List.copyOf(hot);
    }

    @Override
    public List<HotObject> missing(List<HotObject> offered) {
        comparisons.incrementAndGet();
        return offered.stream().filter(object -> !copied.contains(object.key())).toList();
    }

    @Override
    public List<ObjectCopy> copy(List<HotObject> wanted) {
        return wanted.stream()
                .map(object -> new ObjectCopy("c", Bytes.ofUtf8(object.key())))
                .toList();
    }

    @Override
    public void add(List<ObjectCopy> copies, long version) {
        copies.forEach(
                copy -> copied.add(new String(copy.content().toArray(), StandardCharsets.UTF_8)));
    }
}
