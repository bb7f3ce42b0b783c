package io.aplomb.cache.rules;

/**
 * A request's limits on the responses that it accepts from the cache (RFC 9111 section 5.2.1), in
 * milliseconds.
 *
 * @param maxAgeMs the age from which a response counts as stale; VCL's {@code req.ttl}
 * @param minFreshMs the time for which a response must remain fresh
 * @param maxStaleMs the staleness that the client accepts without validation
 * @param maxGraceMs the limit on a response's grace period; VCL's {@code req.grace}
 */
public record RequestLimits(long maxAgeMs, long minFreshMs, long maxStaleMs, long maxGraceMs) {
    /** Accepts whatever the response allows. */
    public static final RequestLimits NONE =
            new RequestLimits(Long.MAX_VALUE, 0, 0, Long.MAX_VALUE);

    /** The way in which a stored response may be used for a request. */
    public enum Use {
        /** It is served without contacting the server. */
        FRESH,
        /** It is served, and refreshed in the background. */
        GRACE,
        /** It may be served only after validation. */
        VALIDATE
    }

    /** Returns the limits that a request's directives state. */
    public static RequestLimits of(CacheControl request) {
        long maxAgeMs =
                request.has("no-cache") ? 0 : request.durationMs("max-age").orElse(Long.MAX_VALUE);
        long minFreshMs = request.durationMs("min-fresh").orElse(0);
        long maxStaleMs =
                request.has("max-stale") && !request.hasArgument("max-stale")
                        ? Long.MAX_VALUE
                        : request.durationMs("max-stale").orElse(0);
        // Section 5.2.1.1: a client that limits the age does not want a stale response.
        boolean wantsFresh = maxAgeMs < Long.MAX_VALUE || minFreshMs > 0;
        return new RequestLimits(maxAgeMs, minFreshMs, maxStaleMs, wantsFresh ? 0 : Long.MAX_VALUE);
    }

    /** Decides how a stored response may be used now (section 4). */
    public Use use(Lifetime lifetime, long nowMs) {
        long ageMs = lifetime.ageMs(nowMs);
        long staleMs = ageMs - Math.min(lifetime.ttlMs(), maxAgeMs);
        if (ageMs < maxAgeMs && lifetime.remainingMs(nowMs) > minFreshMs) {
            return Use.FRESH;
        }
        if (staleMs < Math.min(lifetime.graceMs(), maxGraceMs)
                && ageMs >= lifetime.ttlMs()
                && minFreshMs == 0) {
            return Use.GRACE;
        }
        // The response's own bound applies too, which is zero if it must be revalidated.
        boolean accepted =
                ageMs < maxAgeMs
                        && staleMs >= 0
                        && staleMs < maxStaleMs
                        && lifetime.coversError(nowMs);
        return accepted ? Use.FRESH : Use.VALIDATE;
    }

    /** Returns whether a stored response may be served in place of an error. */
    public boolean coversError(Lifetime lifetime, long nowMs) {
        return lifetime.withGraceMs(Math.min(lifetime.graceMs(), maxGraceMs)).coversError(nowMs);
    }
}
