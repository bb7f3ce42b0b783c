package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.stream.RuleState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.HttpHead;

/** {@code http-request cache-use} and {@code http-response cache-store} (manual 6.2.2). */
public final class CacheActions {
    private CacheActions() {}

    static void use(String cache, Stream stream) {
        RuleState state = stream.ruleState();
        if (state.answeringCache() != null) {
            return;
        }
        CacheTransaction transaction = stream.proxies().caches().use(cache, stream, state.cache());
        state.cache(transaction, stream.isOwnBackend());
        if (transaction.lookup() != CacheTransaction.Lookup.BYPASSED) {
            count(Counter.CACHE_LOOKUPS, stream);
        }
        if (transaction.lookup() == CacheTransaction.Lookup.HIT) {
            count(Counter.CACHE_HITS, stream);
        }
    }

    /** Records a hit that the cache found only after the rules had run, such as a stale one. */
    public static void recordLateHit(Stream stream) {
        count(Counter.CACHE_HITS, stream);
        stream.termination().end(Termination.Cause.LOCAL, Termination.Phase.REQUEST);
    }

    static void store(String cache, HttpHead response, Stream stream) {
        CacheTransaction transaction = stream.ruleState().cache();
        if (transaction != null) {
            transaction.store(cache, response);
        }
    }

    /** Increments the counter of the proxy that has the rule. */
    private static void count(Counter counter, Stream stream) {
        if (stream.ruleState().isCacheInFrontend()) {
            stream.countFrontend(counter);
        } else {
            stream.countBackend(counter);
        }
    }
}
