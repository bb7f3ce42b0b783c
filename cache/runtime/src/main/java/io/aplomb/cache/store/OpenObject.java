package io.aplomb.cache.store;

import io.aplomb.balancer.routing.cache.BodySource;

/** An object with a reader of its body, which keeps the body in memory until it is closed. */
public record OpenObject(CachedObject object, BodySource body) implements AutoCloseable {
    @Override
    public void close() {
        body.close();
    }
}
