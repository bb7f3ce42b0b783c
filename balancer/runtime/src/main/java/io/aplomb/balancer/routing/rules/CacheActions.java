package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.HttpHead;

/** {@code http-request cache-use} and {@code http-response cache-store} (manual 6.2.2). */
final class CacheActions {

    private CacheActions() {}

    static void use(String cache, HttpHead request, Stream stream) {
        CacheTransaction transaction = stream.ruleState().cache();
        if (transaction == null) {
            transaction = new CacheTransaction(stream.proxies().caches(), stream);
            stream.ruleState().cache(transaction);
        }
        CacheTransaction.Lookup lookup = transaction.use(cache, request);
        if (lookup != CacheTransaction.Lookup.BYPASSED) {
            count(Counter.CACHE_LOOKUPS, stream);
        }
        if (lookup == CacheTransaction.Lookup.HIT) {
            count(Counter.CACHE_HITS, stream);
        }
    }

    static void store(String cache, HttpHead response, Stream stream) {
        CacheTransaction transaction = stream.ruleState().cache();
        if (transaction != null) {
            transaction.store(cache, response);
        }
    }

    /** Increments the counter of the proxy that has the rule. */
    private static void count(Counter counter, Stream stream) {
        if (stream.isOwnBackend()) {
            stream.countFrontend(counter);
        } else {
            stream.countBackend(counter);
        }
    }
}
