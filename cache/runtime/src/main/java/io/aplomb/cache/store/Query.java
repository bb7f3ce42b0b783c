package io.aplomb.cache.store;

import io.aplomb.cache.rules.RequestLimits;
import io.aplomb.http.HttpHead;
import java.util.concurrent.Executor;

/**
 * A request's lookup in a store.
 *
 * @param request the head that Vary and bans are matched against
 * @param loop the request's event loop
 * @param ignoreVary whether any variant matches
 */
public record Query(
        String key,
        HttpHead request,
        RequestLimits limits,
        long nowMs,
        Executor loop,
        boolean ignoreVary) {
    boolean selects(CachedObject object) {
        return nowMs < object.lifetime().endMs()
                && (ignoreVary || object.description().variant().matches(request));
    }

    RequestLimits.Use use(CachedObject object) {
        return limits.use(object.lifetime(), nowMs);
    }
}
