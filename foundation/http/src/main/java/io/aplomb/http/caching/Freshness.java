package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.OptionalLong;

/**
 * Period for which a shared cache may reuse a response (RFC 9111 section 4.2). The Date field is
 * ignored, so a server with a slow clock still gets its full {@code max-age}.
 *
 * @param lifetimeSeconds the age at which the response becomes stale
 * @param initialAgeSeconds its age when it was received
 */
public record Freshness(long lifetimeSeconds, long initialAgeSeconds) {

    /**
     * Computes the freshness of a response received now.
     *
     * @param heuristicSeconds the lifetime of a response that has a validator but no explicit
     *     lifetime (section 4.2.2)
     */
    public static Freshness of(HttpHead response, long nowEpochSecond, long heuristicSeconds) {
        List<String> ages = ListValue.of(response, FieldName.AGE);
        OptionalLong age =
                ages.isEmpty() ? OptionalLong.of(0) : CacheControl.deltaSeconds(ages.getFirst());
        if (age.isEmpty()) {
            return new Freshness(0, 0);
        }
        boolean hasValidator =
                response.contains(FieldName.ETAG) || response.contains(FieldName.LAST_MODIFIED);
        // Do not add a second heuristic lifetime to a response that another cache has already
        // stored.
        long heuristicLifetime = hasValidator && age.getAsLong() == 0 ? heuristicSeconds : 0;
        return new Freshness(
                explicitLifetime(response, nowEpochSecond).orElse(heuristicLifetime),
                age.getAsLong());
    }

    /** Returns how long the response stays fresh after arrival, or 0 if it arrived stale. */
    public long remainingSeconds() {
        return Math.max(0, lifetimeSeconds - initialAgeSeconds);
    }

    /** Section 4.2.1. */
    private static OptionalLong explicitLifetime(HttpHead response, long nowEpochSecond) {
        CacheControl control = new CacheControl(response);
        OptionalLong stated = control.seconds(control.has("s-maxage") ? "s-maxage" : "max-age");
        if (stated.isPresent() || !response.contains(FieldName.EXPIRES)) {
            return stated;
        }
        // Section 5.3: an invalid date means a time in the past.
        long expires =
                HttpDate.parse(response.firstValue(FieldName.EXPIRES), nowEpochSecond).orElse(0);
        return OptionalLong.of(Math.max(0, expires - nowEpochSecond));
    }
}
