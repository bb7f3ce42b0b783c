package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.OptionalLong;

/** Calculation of a response's age and freshness lifetime (RFC 9111 section 4.2). */
public final class Freshness {
    private Freshness() {}

    /**
     * Returns the age of a response on arrival, in milliseconds (section 4.2.3). Date is not used,
     * so a server with a slow clock still gets its full lifetime. An invalid Age is ignored
     * (section 5.1).
     *
     * @param delayMs the time between the request and the response
     */
    public static long initialAgeMs(HttpHead response, long delayMs) {
        List<String> ages = ListValue.of(response, FieldName.AGE);
        OptionalLong seconds =
                ages.isEmpty() ? OptionalLong.empty() : CacheControl.deltaSeconds(ages.getFirst());
        return seconds.isEmpty() ? 0 : seconds.getAsLong() * 1000 + delayMs;
    }

    /**
     * Returns the lifetime that a response states, in milliseconds, or empty if it states none
     * (section 4.2.1).
     */
    public static OptionalLong explicitLifetimeMs(
            HttpHead response, CacheControl control, long nowMs) {
        OptionalLong stated = control.durationMs(control.has("s-maxage") ? "s-maxage" : "max-age");
        if (stated.isPresent() || control.isTargeted() || !response.contains(FieldName.EXPIRES)) {
            return stated;
        }
        // Section 5.3: an invalid date means a time in the past.
        long expires = Validators.date(response, FieldName.EXPIRES, nowMs).orElse(0);
        long date = Validators.date(response, FieldName.DATE, nowMs).orElse(nowMs / 1000);
        return OptionalLong.of(Math.max(0, expires - date) * 1000);
    }

    /**
     * Returns the periods in which a response received now may be used.
     *
     * @param defaults the time at which the response's age was zero, and the periods that apply
     *     where it states none; its {@code ttlMs} is the heuristic lifetime (section 4.2.2)
     */
    public static Lifetime lifetime(
            HttpHead response, CacheControl control, Lifetime defaults, long nowMs) {
        long ttlMs = explicitLifetimeMs(response, control, nowMs).orElse(defaults.ttlMs());
        if (control.has("no-cache")) {
            return new Lifetime(defaults.originMs(), 0, 0, 0, defaults.keepMs());
        }
        // RFC 5861. Beside s-maxage these directives are the explicit permission of section 4.2.4.
        boolean strict = control.has("must-revalidate") || control.has("proxy-revalidate");
        boolean useDefaults = !control.forbidsStale() && ttlMs > 0;
        long graceMs =
                control.durationMs("stale-while-revalidate")
                        .orElse(useDefaults ? defaults.graceMs() : 0);
        long errorMs =
                control.durationMs("stale-if-error").orElse(useDefaults ? defaults.errorMs() : 0);
        return new Lifetime(
                defaults.originMs(),
                ttlMs,
                strict ? 0 : graceMs,
                strict ? 0 : errorMs,
                defaults.keepMs());
    }
}
