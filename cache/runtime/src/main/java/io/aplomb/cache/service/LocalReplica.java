package io.aplomb.cache.service;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import io.aplomb.balancer.routing.cache.CacheReplica;
import io.aplomb.cache.store.InvalidationOutbox;
import io.aplomb.cache.store.ObjectCopies;
import io.aplomb.linux.nftables.Batch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The caches of one configuration as a replica, inside their process. Thread-safe. */
record LocalReplica(List<ConfiguredCaches.Section> sections, InvalidationOutbox outbox)
        implements CacheReplica {
    private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);

    /** Well below the timeout of a call to the data plane. */
    private static final Duration TAKE_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Batch take(long acknowledged) throws IOException {
        try {
            return outbox.take(acknowledged, TAKE_TIMEOUT);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void apply(List<CacheInvalidation> invalidations) {
        for (CacheInvalidation invalidation : invalidations) {
            for (ConfiguredCaches.Section section : sections) {
                if (invalidation.equals(CacheInvalidation.EVERYTHING)
                        || invalidation.cache().equals(section.settings().name())) {
                    apply(invalidation, section);
                }
            }
        }
    }

    private static void apply(CacheInvalidation invalidation, ConfiguredCaches.Section section) {
        if (invalidation.equals(CacheInvalidation.EVERYTHING)) {
            LOG.warn(
                    "the cache {} is emptied, because it has missed purges or bans of another balancer",
                    section.settings().name());
        }
        try {
            section.store().apply(invalidation);
        } catch (IllegalArgumentException malformed) {
            LOG.warn("another balancer's ban is refused: {}", malformed.getMessage());
            apply(CacheInvalidation.EVERYTHING, section);
        }
    }

    @Override
    public Optional<Long> version() {
        return outbox.version();
    }

    @Override
    public List<HotObject> hottest() {
        return stores().stream().flatMap(store -> store.hottest().stream()).toList();
    }

    @Override
    public List<HotObject> missing(List<HotObject> offered) {
        return stores().stream().flatMap(store -> store.missing(offered).stream()).toList();
    }

    @Override
    public List<ObjectCopy> copy(List<HotObject> wanted) {
        return stores().stream()
                .flatMap(store -> wanted.stream().flatMap(object -> store.copy(object).stream()))
                .toList();
    }

    @Override
    public void add(List<ObjectCopy> copies, long version) throws IOException {
        for (ObjectCopies store : stores()) {
            for (ObjectCopy copy : copies) {
                if (copy.cache().equals(store.cache())) {
                    store.add(copy, version);
                }
            }
        }
    }

    private List<ObjectCopies> stores() {
        return sections.stream()
                .map(section -> new ObjectCopies(section.settings().name(), section.store()))
                .toList();
    }
}
