package io.aplomb.api.cache;

import io.aplomb.base.Bytes;

/**
 * A cached object on its way to another balancer.
 *
 * @param content its key, head, lifetime and body, in a format that only the cache reads
 */
public record ObjectCopy(String cache, Bytes content) {}
