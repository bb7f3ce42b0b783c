package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.OptionalLong;

/**
 * How long a response may be reused by a shared cache: RFC 9111 section 4.2. The Date field plays
 * no part, so that a server whose clock is late still has its {@code max-age}.
 *
 * @param lifetimeSeconds the age at which it becomes stale
 * @param initialAgeSeconds its age when it was received
 */
public record Freshness(long lifetimeSeconds, long initialAgeSeconds) {

    /**
     * Of a response that is received now.
     *
     * @param heuristicSeconds the lifetime of one that states none but has a validator (section
     *     4.2.2)
     */
    public static Freshness of(HttpHead response, long nowEpochSecond, long heuristicSeconds) {
        List<String> ages = ListValue.of(response, FieldName.AGE);
        OptionalLong age =
                ages.isEmpty() ? OptionalLong.of(0) : CacheControl.deltaSeconds(ages.getFirst());
        if (age.isEmpty()) {
            return new Freshness(0, 0);
        }
        boolean validated =
                response.contains(FieldName.ETAG) || response.contains(FieldName.LAST_MODIFIED);
        // What another cache has kept on a guess is not kept for a second guess.
        long guess = validated && age.getAsLong() == 0 ? heuristicSeconds : 0;
        return new Freshness(
                explicitLifetime(response, nowEpochSecond).orElse(guess), age.getAsLong());
    }

    /** For how long after its arrival it is fresh; 0 if it came stale. */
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
        // Section 5.3: what is no date lies in the past.
        long expires =
                HttpDate.parse(response.firstValue(FieldName.EXPIRES), nowEpochSecond).orElse(0);
        return OptionalLong.of(Math.max(0, expires - nowEpochSecond));
    }
}
