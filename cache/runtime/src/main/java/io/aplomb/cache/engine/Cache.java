package io.aplomb.cache.engine;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.store.Fill;
import io.aplomb.cache.store.Store;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A store with the policy that decides on its use. Thread-safe.
 *
 * @param otherStores registers a fetch in the store that {@link BackendFetch#storage} names; null
 *     if there is only one store
 */
public record Cache(
        Store store,
        Policy policy,
        BodyFilters filters,
        @Nullable Function<String, Fill> otherStores) {
    public Cache(Store store, Policy policy, BodyFilters filters) {
        this(store, policy, filters, null);
    }

    /**
     * Starts a transaction that takes a request over when it would be sent to a server.
     *
     * @param name the name of the cache in logs and rules
     */
    public CacheTransaction begin(String name, SampleContext stream) {
        return new PolicyTransaction(this, name, stream);
    }
}
