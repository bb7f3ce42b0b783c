package io.aplomb.cache.engine;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.cache.store.Lookup;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/** A transaction in which the policy decides on every request. */
final class PolicyTransaction implements CacheTransaction {
    private final Cache cache;
    private final String name;
    private final SampleContext stream;
    private @Nullable RequestMachine machine;

    PolicyTransaction(Cache cache, String name, SampleContext stream) {
        this.cache = cache;
        this.name = name;
        this.stream = stream;
    }

    @Override
    public Lookup lookup() {
        return Lookup.MISS;
    }

    @Override
    public @Nullable String answeringCache() {
        return machine != null && machine.isHit() ? name : null;
    }

    @Override
    public boolean takesOver() {
        return true;
    }

    @Override
    public void respond(CacheClient client) {
        machine = new RequestMachine(cache, client, stream, null);
        machine.start();
    }

    @Override
    public void store(String cacheName, HttpHead response) {}

    @Override
    public void close() {
        if (machine != null) {
            machine.close();
        }
    }
}
