package io.aplomb.api.cache;

import java.util.Optional;

/**
 * The new lifetime of the objects that a soft purge selects, in milliseconds.
 *
 * @param ttlMs the time until they become stale; if empty, fresh objects become stale at once
 * @param graceMs empty to keep the grace period
 * @param keepMs empty to keep the keep period
 */
public record SoftPurge(Optional<Long> ttlMs, Optional<Long> graceMs, Optional<Long> keepMs) {
    /** Makes the objects stale, and changes nothing else. */
    public static final SoftPurge EXPIRE =
            new SoftPurge(Optional.empty(), Optional.empty(), Optional.empty());
}
