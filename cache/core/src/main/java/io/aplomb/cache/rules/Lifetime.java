package io.aplomb.cache.rules;

import io.aplomb.api.cache.SoftPurge;

/**
 * The periods in which a stored response may be used, in milliseconds.
 *
 * <pre>
 *  origin ---- ttl ----+---- grace ----+---- keep ----+
 *        fresh         |  stale while  |  only for validation
 *                      |  revalidating
 *                      +---- error ----...  stale if the server fails
 * </pre>
 *
 * @param originMs the time at which the age was zero, since the epoch
 * @param ttlMs the age at which the response becomes stale
 * @param graceMs the time after that in which it is served during a refresh (RFC 5861 section 3)
 * @param errorMs the time after that in which it replaces an error (RFC 5861 section 4)
 * @param keepMs the time after the grace period in which it is kept for conditional requests
 */
public record Lifetime(long originMs, long ttlMs, long graceMs, long errorMs, long keepMs) {
    /** Returns the age, which is never negative, even if the clock was set back. */
    public long ageMs(long nowMs) {
        return Math.max(0, nowMs - originMs);
    }

    /** Returns the time until the response becomes stale; negative once it is. */
    public long remainingMs(long nowMs) {
        return ttlMs - ageMs(nowMs);
    }

    /** Returns whether the response may be served in place of an error. */
    public boolean coversError(long nowMs) {
        return remainingMs(nowMs) + Math.max(graceMs, errorMs) > 0;
    }

    /** Returns the time from which the response is of no use, since the epoch. */
    public long endMs() {
        return originMs + ttlMs + Math.max(errorMs, graceMs + keepMs);
    }

    /** Returns this lifetime with the given time left until the response becomes stale. */
    public Lifetime withRemainingMs(long remainingMs, long nowMs) {
        return new Lifetime(originMs, ageMs(nowMs) + remainingMs, graceMs, errorMs, keepMs);
    }

    /** Returns this lifetime, shortened if necessary so that the response is stale now. */
    public Lifetime expired(long nowMs) {
        return remainingMs(nowMs) > 0 ? withRemainingMs(0, nowMs) : this;
    }

    /** Returns this lifetime after a soft purge. */
    public Lifetime purged(SoftPurge purge, long nowMs) {
        return purge.ttlMs()
                .map(remainingMs -> withRemainingMs(remainingMs, nowMs))
                .orElseGet(() -> expired(nowMs))
                .withGraceMs(purge.graceMs().orElse(graceMs))
                .withKeepMs(purge.keepMs().orElse(keepMs));
    }

    public Lifetime withGraceMs(long durationMs) {
        return new Lifetime(originMs, ttlMs, durationMs, errorMs, keepMs);
    }

    public Lifetime withKeepMs(long durationMs) {
        return new Lifetime(originMs, ttlMs, graceMs, errorMs, durationMs);
    }
}
