package io.aplomb.cache.service;

import io.aplomb.balancer.model.CacheSection;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.FetchAction;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.CacheControl;
import io.aplomb.cache.rules.Freshness;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.Storability;
import io.aplomb.cache.rules.Validators;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The decisions of a {@code cache} section on a fetched response. */
final class SectionFetch implements Policy.Fetch {
    /** How long a stale response with a validator is kept, unless its space is needed. */
    private static final long KEEP_MS = 3_600_000;

    /** The fields in which servers commonly list tags, separated by spaces or commas. */
    private static final List<FieldName> TAG_FIELDS =
            List.of(FieldName.of("Surrogate-Key"), FieldName.of("Cache-Tag"), FieldName.of("xkey"));

    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    private final ConfiguredCaches caches;
    private final String lookedUpIn;
    private final BackendFetch fetch;
    private final HttpHead unedited;

    SectionFetch(ConfiguredCaches caches, String lookedUpIn, BackendFetch fetch, HttpHead spare) {
        this.caches = caches;
        this.lookedUpIn = lookedUpIn;
        this.fetch = fetch;
        this.unedited = spare;
    }

    @Override
    public FetchAction request() {
        return FetchAction.Step.FETCH;
    }

    @Override
    public FetchAction response() {
        HttpHead response = fetch.response;
        unedited.copyFrom(response);
        fetch.unedited = unedited;
        fetch.variesByCoding = true;
        String cache = fetch.storeRules.get();
        if (cache == null) {
            fetch.uncacheable = "no cache-store rule applies";
            return FetchAction.Step.DELIVER;
        }
        CacheSection settings = caches.named(cache).settings();
        CacheControl control = CacheControl.ofResponse(response);
        fetch.uncacheable = refusal(settings, response, control);
        if (fetch.uncacheable == null) {
            fetch.storage = cache.equals(lookedUpIn) ? null : cache;
            fetch.lifetime = lifetime(settings, response, control);
            fetch.tags = tags(unedited);
        }
        return FetchAction.Step.DELIVER;
    }

    @Override
    public FetchAction error() {
        return FetchAction.Step.PROXY_ERROR;
    }

    private @Nullable String refusal(
            CacheSection settings, HttpHead response, CacheControl control) {
        if (!settings.processesVary() && response.contains(FieldName.VARY)) {
            return "Vary, and process-vary is off";
        } else if (Framing.ofResponse(unedited, HttpMethod.GET) == BodyKind.UNTIL_CLOSE) {
            // Such a body is indistinguishable from a truncated one.
            return "neither Content-Length nor chunks";
        }
        return Storability.refusal(fetch.request, response, control).orElse(null);
    }

    private Lifetime lifetime(CacheSection settings, HttpHead response, CacheControl control) {
        long nowMs = fetch.nowMs();
        long maxAgeMs = settings.maxAgeSeconds() * 1000L;
        boolean validatable = response.status() == 200 && Validators.isPresent(response);
        // Do not add a second heuristic lifetime to a response that another cache has stored.
        long heuristicMs = validatable && fetch.lifetime.ageMs(nowMs) < 1000 ? maxAgeMs : 0;
        Lifetime defaults =
                new Lifetime(
                        fetch.lifetime.originMs(),
                        heuristicMs,
                        settings.staleWhileRevalidateSeconds() * 1000L,
                        settings.staleIfErrorSeconds() * 1000L,
                        validatable ? KEEP_MS : 0);
        Lifetime stated = Freshness.lifetime(response, control, defaults, nowMs);
        return stated.remainingMs(nowMs) > maxAgeMs
                ? stated.withRemainingMs(maxAgeMs, nowMs)
                : stated;
    }

    private static Set<String> tags(HttpHead response) {
        return TAG_FIELDS.stream()
                .flatMap(name -> ListValue.of(response, name).stream())
                .flatMap(WHITE_SPACE::splitAsStream)
                .collect(Collectors.toSet());
    }
}
