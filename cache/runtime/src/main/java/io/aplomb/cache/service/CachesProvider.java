package io.aplomb.cache.service;

import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.routing.cache.Caches;
import io.aplomb.base.Clock;

/** The service through which the balancer finds the cache. */
public final class CachesProvider implements Caches.Provider {
    @Override
    public Caches create(ProxyConfig config, Clock clock) {
        return new ConfiguredCaches(config.caches(), clock);
    }
}
