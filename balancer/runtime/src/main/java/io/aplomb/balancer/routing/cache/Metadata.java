package io.aplomb.balancer.routing.cache;

import io.aplomb.http.caching.StoredHead;
import io.aplomb.http.caching.Validators;
import io.aplomb.http.caching.Variant;

/**
 * Everything stored about a response except its body.
 *
 * @param key the primary key
 * @param receivedNs time of receipt on the monotonic clock
 * @param expiresNs expiry time on the same clock
 */
record Metadata(
        String key,
        Variant variant,
        StoredHead head,
        Validators validators,
        long initialAgeSeconds,
        long receivedNs,
        long expiresNs) {

    boolean isExpired(long nowNs) {
        return nowNs - expiresNs >= 0;
    }

    long sizeBytes() {
        return (long) key.length() + variant.sizeBytes() + head.sizeBytes();
    }
}
