package io.aplomb.balancer.routing.cache;

import io.aplomb.balancer.model.CacheSection;
import io.aplomb.base.Check;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The object stores of a configuration's {@code cache} sections. Thread-safe. */
public final class Caches {

    private static final Logger LOG = LoggerFactory.getLogger(Caches.class);

    /**
     * All caches together get a quarter of the heap, because small objects take several times their
     * wire size.
     */
    private static final int HEAP_DIVISOR = 4;

    record Cache(CacheSection section, long budgetBytes, ObjectStore store) {}

    private final List<CacheSection> sections;
    private final Map<String, Cache> byName = new ConcurrentHashMap<>();

    public Caches(List<CacheSection> sections) {
        this.sections = sections;
        long wantedBytes = sections.stream().mapToLong(CacheSection::totalBytes).sum();
        long limitBytes = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
        double share = wantedBytes > limitBytes ? (double) limitBytes / wantedBytes : 1;
        if (share < 1) {
            LOG.warn(
                    "the caches are limited to {} MB instead of {} MB; for the full size,"
                            + " add -Xmx{}m to APLOMB_JAVA_OPTS",
                    limitBytes >> 20,
                    wantedBytes >> 20,
                    (wantedBytes >> 20) * (HEAP_DIVISOR + 1));
        }
        for (CacheSection section : sections) {
            long budgetBytes = (long) (section.totalBytes() * share);
            ObjectStore store =
                    new ObjectStore(
                            budgetBytes,
                            Math.min(section.maxObjectBytes(), budgetBytes / 2),
                            section.maxVariants());
            byName.put(section.name(), new Cache(section, budgetBytes, store));
        }
    }

    /** Takes over, on reload, the contents of each cache whose section is unchanged. */
    public void continueFrom(Caches previous) {
        byName.replaceAll(
                (name, fresh) -> {
                    Cache old = previous.byName.get(name);
                    return old != null
                                    && old.section().equals(fresh.section())
                                    && old.budgetBytes() == fresh.budgetBytes()
                            ? old
                            : fresh;
                });
    }

    /**
     * Returns the output of {@code show cache} (management guide 9.3), with identity hashes in
     * place of addresses.
     */
    public String describe(long nowNs) {
        StringBuilder out = new StringBuilder();
        for (CacheSection section : sections) {
            Cache cache = named(section.name());
            List<ObjectStore.Entry> entries = cache.store().entries();
            // HAProxy counts evictable blocks as available.
            long available =
                    cache.store().freeBlocks()
                            + entries.stream()
                                    .filter(entry -> entry.holders() == 0)
                                    .mapToLong(ObjectStore.Entry::blocks)
                                    .sum();
            out.append(
                    "0x%012x: %s (shctx:0x%012x, available blocks:%s)\n"
                            .formatted(
                                    System.identityHashCode(cache),
                                    section.name(),
                                    System.identityHashCode(cache.store()),
                                    available));
            entries.stream()
                    .filter(entry -> !entry.metadata().isExpired(nowNs))
                    .forEach(entry -> out.append(line(entry, nowNs)));
        }
        return out.toString();
    }

    Cache named(String name) {
        return Check.present(byName.get(name), name);
    }

    private static String line(ObjectStore.Entry entry, long nowNs) {
        Metadata metadata = entry.metadata();
        return "0x%012x hash:%s vary:0x%08x%08x size:%s (%s blocks), refcount:%s, expire:%s\n"
                .formatted(
                        System.identityHashCode(entry),
                        Integer.toUnsignedString(metadata.key().hashCode()),
                        metadata.variant().codings(),
                        metadata.variant().values().hashCode(),
                        entry.sizeBytes(),
                        entry.blocks(),
                        entry.holders(),
                        Math.ceilDiv(metadata.expiresNs() - nowNs, TimeUnit.SECONDS.toNanos(1)));
    }
}
