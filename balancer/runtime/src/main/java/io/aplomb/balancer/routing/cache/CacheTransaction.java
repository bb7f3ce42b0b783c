package io.aplomb.balancer.routing.cache;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.CacheSection;
import io.aplomb.base.Check;
import io.aplomb.http.Authority;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.StatusText;
import io.aplomb.http.caching.CacheControl;
import io.aplomb.http.caching.Freshness;
import io.aplomb.http.caching.SelectingFields;
import io.aplomb.http.caching.StoredHead;
import io.aplomb.http.caching.Validators;
import io.aplomb.http.caching.Variant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Cache state of one request, from {@code cache-use}, which fixes its keys, until {@link #close}.
 * Implements the policy of manual section 6.1. Confined to the stream's event loop.
 */
public final class CacheTransaction {

    /** Request fields that responses may vary on, besides Accept-Encoding. */
    private static final List<FieldName> SELECTING = List.of(FieldName.REFERER);

    /** Request directives about freshness, any of which bypasses the cache. */
    private static final List<String> BYPASSING =
            List.of("no-cache", "max-age", "min-fresh", "max-stale");

    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int FIRST_ERROR = 400;

    /** Result of {@code cache-use}. */
    public enum Lookup {
        BYPASSED,
        MISS,
        HIT
    }

    private record Hit(String cache, ObjectStore.Entry entry, boolean notModified) {}

    private final Caches caches;
    private final SampleContext stream;
    private final Map<String, Keys> keysByCache = new HashMap<>();
    private @Nullable Keys lastKeys;
    private @Nullable Hit hit;
    private @Nullable BodyRecorder recorder;

    /** The cache keys of the request at the time of a {@code cache-use}. */
    private record Keys(String primary, SelectingFields selecting, boolean storable) {}

    public CacheTransaction(Caches caches, SampleContext stream) {
        this.caches = caches;
        this.stream = stream;
    }

    /** Runs {@code cache-use}, which looks up the request in the named cache. */
    public Lookup use(String name, HttpHead request) {
        if (hit != null) {
            return Lookup.BYPASSED;
        }
        Caches.Cache cache = caches.named(name);
        CacheControl control = new CacheControl(request);
        HttpMethod method = request.methodToken();
        boolean shared =
                request.minorVersion() > 0
                        && !request.contains(FieldName.AUTHORIZATION)
                        && !request.isUpgrade();
        Keys keys =
                new Keys(
                        primaryKey(request),
                        cache.section().processesVary()
                                ? SelectingFields.of(request, SELECTING)
                                : SelectingFields.NONE,
                        shared
                                && method == HttpMethod.GET
                                && !control.has("no-store")
                                && isCoveredByKey(request));
        keysByCache.put(name, keys);
        lastKeys = keys;
        if (!shared
                || (method != HttpMethod.GET && method != HttpMethod.HEAD)
                || BYPASSING.stream().anyMatch(control::has)) {
            return Lookup.BYPASSED;
        }
        ObjectStore.Entry entry =
                cache.store().find(keys.primary(), keys.selecting(), stream.monotonicNs());
        if (entry == null) {
            return Lookup.MISS;
        }
        hit =
                new Hit(
                        name,
                        entry,
                        entry.metadata().validators().isNotModified(request, epochSecond()));
        return Lookup.HIT;
    }

    /**
     * Runs {@code cache-store}. The head is copied now; the caller must pass the body to {@link
     * #recorder}.
     */
    public void store(String name, HttpHead response) {
        Keys keys = keysByCache.getOrDefault(name, lastKeys);
        if (hit != null || keys == null) {
            return;
        }
        Caches.Cache cache = caches.named(name);
        switch (Check.present(stream.requestHead(), "request head").methodToken()) {
            case GET -> {
                if (keys.storable() && isStorable(response, cache.section())) {
                    Variant.of(response, keys.selecting())
                            .ifPresent(variant -> startStoring(cache, keys, variant, response));
                }
            }
            case HEAD, OPTIONS, TRACE -> {}
            case POST, PUT, DELETE, PATCH, CONNECT, OTHER -> {
                // RFC 9111 section 4.4.
                if (response.status() < FIRST_ERROR) {
                    cache.store().invalidate(keys.primary());
                }
            }
        }
    }

    /** Returns the name of the cache that had a hit, or null. */
    public @Nullable String answeringCache() {
        return hit == null ? null : hit.cache();
    }

    /**
     * Writes the head of the cached response and returns its body, or null if the head does not
     * fit. Requires a hit.
     */
    public @Nullable StoredBody serve(HttpHead head) {
        Hit found = Check.present(hit, "hit");
        Metadata metadata = found.entry().metadata();
        // This loop's clock may lag slightly behind that of the loop which stored the entry.
        long ageSeconds =
                TimeUnit.NANOSECONDS.toSeconds(
                                Math.max(0, stream.monotonicNs() - metadata.receivedNs()))
                        + metadata.initialAgeSeconds();
        boolean fits =
                metadata.head().copyTo(head, ageSeconds)
                        && (!found.notModified()
                                || head.setStatus(NOT_MODIFIED, StatusText.of(NOT_MODIFIED)));
        return fits ? found.entry().body() : null;
    }

    /** Returns the recorder for the response body, or null if nothing is being stored. */
    public @Nullable BodyRecorder recorder() {
        return recorder;
    }

    /** Releases all entries when the exchange ends, whatever its outcome. */
    public void close() {
        if (hit != null) {
            hit.entry().release();
            hit = null;
        }
        if (recorder != null) {
            recorder.close();
        }
    }

    /**
     * Builds the primary key. A target without a scheme counts as https, so that HTTP/1.1 and
     * HTTP/2 share entries. The key has both the Host field and the target's authority, because
     * rules and servers do not use the same one.
     */
    private static String primaryKey(HttpHead request) {
        String scheme = Authority.scheme(request);
        String host = request.firstValue(FieldName.HOST);
        return scheme.isEmpty()
                ? String.join("\n", "https", host, host, request.target())
                : String.join("\n", scheme, host, request.authority(), request.pathAndQuery());
    }

    /**
     * Returns whether the key covers the whole request. It omits the body and the fields that
     * Connection marks for removal; a response that depends on them must not reach other clients.
     */
    private static boolean isCoveredByKey(HttpHead request) {
        return Framing.ofRequest(request) == BodyKind.NONE && !request.hasOtherConnectionOption();
    }

    private static boolean isStorable(HttpHead response, CacheSection section) {
        // A body delimited by connection close is indistinguishable from a truncated one.
        return response.status() == OK
                && (response.isChunked() || response.contentLength() >= 0)
                && (section.processesVary() || !response.contains(FieldName.VARY))
                && new CacheControl(response).allowsSharing();
    }

    private void startStoring(Caches.Cache cache, Keys keys, Variant variant, HttpHead response) {
        int maxAgeSeconds = cache.section().maxAgeSeconds();
        Freshness freshness = Freshness.of(response, epochSecond(), maxAgeSeconds);
        long keptSeconds = Math.min(freshness.remainingSeconds(), maxAgeSeconds);
        if (keptSeconds == 0) {
            return;
        }
        long nowNs = stream.monotonicNs();
        Metadata metadata =
                new Metadata(
                        keys.primary(),
                        variant,
                        new StoredHead(response),
                        Validators.of(response, epochSecond()),
                        freshness.initialAgeSeconds(),
                        nowNs,
                        nowNs + TimeUnit.SECONDS.toNanos(keptSeconds));
        ObjectStore.Entry entry =
                cache.store()
                        .create(
                                metadata,
                                keys.selecting(),
                                Math.max(0, response.contentLength()),
                                nowNs);
        if (entry != null) {
            if (recorder == null) {
                recorder = new BodyRecorder(response.contentLength());
            }
            recorder.add(entry);
        }
    }

    private long epochSecond() {
        return TimeUnit.MICROSECONDS.toSeconds(stream.wallClockUs());
    }
}
