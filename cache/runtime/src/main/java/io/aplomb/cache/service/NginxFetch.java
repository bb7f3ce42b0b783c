package io.aplomb.cache.service;

import io.aplomb.balancer.model.NginxCache;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.FetchAction;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.cache.rules.CacheControl;
import io.aplomb.cache.rules.Freshness;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The decisions of nginx's {@code proxy_cache} on a fetched response. */
record NginxFetch(NginxCache.Location settings, long inactiveMs, BackendFetch fetch)
        implements Policy.Fetch {
    static final FieldName ACCEL_EXPIRES = FieldName.of("X-Accel-Expires");
    private static final FieldName ACCEL_REDIRECT = FieldName.of("X-Accel-Redirect");
    private static final Set<Integer> NEVER_STORED = Set.of(206, 304, 412, 416);

    @Override
    public FetchAction request() {
        if (!settings.revalidates()) {
            fetch.request.remove(FieldName.of("If-None-Match"));
            fetch.request.remove(FieldName.of("If-Modified-Since"));
        }
        return FetchAction.Step.FETCH;
    }

    @Override
    public FetchAction response() {
        HttpHead response = fetch.response;
        fetch.addMissingDate();
        CacheControl control =
                CacheControl.ofField(
                        obeys(FieldName.CACHE_CONTROL)
                                ? ListValue.of(response, FieldName.CACHE_CONTROL)
                                : List.of());
        fetch.ignoresVary = !obeys(FieldName.VARY);
        fetch.isError = status -> settings.useStale().contains("http_" + status);
        long ttlMs = ttlMs(response, control);
        boolean excluded = fetch.storeRules.get() == null;
        fetch.keepsStored |= excluded;
        fetch.uncacheable = excluded ? "proxy_no_cache" : refusal(response, ttlMs);
        if (fetch.uncacheable == null) {
            boolean onError =
                    settings.useStale().stream().anyMatch(each -> !each.equals("updating"));
            fetch.lifetime =
                    new Lifetime(
                            fetch.nowMs(),
                            ttlMs,
                            control.durationMs("stale-while-revalidate")
                                    .orElse(
                                            settings.useStale().contains("updating")
                                                    ? inactiveMs
                                                    : 0),
                            control.durationMs("stale-if-error").orElse(onError ? inactiveMs : 0),
                            inactiveMs);
        }
        return FetchAction.Step.DELIVER;
    }

    @Override
    public FetchAction error() {
        return FetchAction.Step.PROXY_ERROR;
    }

    private boolean obeys(FieldName name) {
        return !settings.ignoredHeaders().contains(name.toString().toLowerCase(Locale.ROOT));
    }

    private @Nullable String refusal(HttpHead response, long ttlMs) {
        if (ttlMs <= 0 || NEVER_STORED.contains(response.status())) {
            return "no lifetime";
        }
        // Such a response usually grants one client access to a protected file.
        if (obeys(ACCEL_REDIRECT) && response.contains(ACCEL_REDIRECT)) {
            return "X-Accel-Redirect";
        }
        if (obeys(FieldName.SET_COOKIE) && response.contains(FieldName.SET_COOKIE)) {
            return "Set-Cookie";
        }
        return null;
    }

    /** X-Accel-Expires comes first, then Cache-Control, Expires and {@code proxy_cache_valid}. */
    private long ttlMs(HttpHead response, CacheControl control) {
        if (control.has("private") || control.has("no-store") || control.has("no-cache")) {
            return 0;
        }
        String accel = obeys(ACCEL_EXPIRES) ? response.firstValue(ACCEL_EXPIRES) : "";
        if (accel.matches("@?\\d{1,12}")) {
            return accel.startsWith("@")
                    ? Long.parseLong(accel.substring(1)) * 1000 - fetch.nowMs()
                    : Long.parseLong(accel) * 1000;
        }
        boolean stated =
                control.has("s-maxage")
                        || control.has("max-age")
                        || (obeys(FieldName.EXPIRES) && response.contains(FieldName.EXPIRES));
        if (stated) {
            return Freshness.explicitLifetimeMs(response, control, fetch.nowMs()).orElse(0);
        }
        // A slice has the status 200 here.
        int status =
                response.status() == 200
                                && fetch.request.contains(ByteRange.RANGE)
                                && settings.validMs().containsKey(206)
                        ? 206
                        : response.status();
        return settings.validMs()
                .getOrDefault(status, settings.validMs().getOrDefault(NginxCache.ANY_STATUS, 0L));
    }
}
