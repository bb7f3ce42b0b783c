package io.aplomb.cache.vcl;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.FetchAction;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.cache.rules.CacheControl;
import io.aplomb.cache.rules.Freshness;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.Validators;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The backend side of one request: runs the subroutines, and does what varnishd does around them.
 */
final class FetchTask extends Task implements Policy.Fetch {
    private static final List<FieldName> TAG_FIELDS =
            List.of(FieldName.of("xkey"), FieldName.of("X-HashTwo"));
    private static final FieldName CONTENT_RANGE = FieldName.of("Content-Range");

    /** The fields that Varnish treats as hop-by-hop, besides those that the balancer removes. */
    private static final List<FieldName> NEVER_SENT =
            List.of(
                    FieldName.PROXY_AUTHORIZATION,
                    FieldName.of("Accept-Ranges"),
                    FieldName.of("HTTP2-Settings"),
                    FieldName.of("Trailer"));

    private static final FetchAction FAILED = new FetchAction.Failure(503, "Backend fetch failed");

    /** The statuses that get {@code default_ttl}, and those that need a stated lifetime. */
    private static final Set<Integer> CACHEABLE =
            Set.of(200, 203, 204, 300, 301, 304, 404, 410, 414);

    private static final Set<Integer> CACHEABLE_IF_STATED = Set.of(302, 307);
    private static final long NO_TTL_MS = -1000;

    final BackendFetch shared;
    final boolean hitForMiss;
    final boolean hitForPass;

    /** The backend that the director selected. */
    @Nullable Backend backend;

    /** The time at which {@code beresp} arrived or was made. */
    long respondedMs;

    FetchTask(ClientTask client, BackendFetch shared) {
        super(client.program, shared.nowMs());
        this.shared = shared;
        shared.sendsBody = shared.kind != BackendFetch.Kind.BACKGROUND;
        hitForMiss = client.shared.hitForMiss;
        hitForPass = client.shared.hitForPass;
        director = client.director;
        identity = client.identity;
        hashed = client.hashed;
        shared.url =
                "http://" + shared.request.firstValue(FieldName.HOST) + shared.request.target();
    }

    @Override
    SampleContext contextOrNull() {
        return shared.context;
    }

    @Override
    public FetchAction request() {
        id = TransactionIds.next();
        shared.request.set(X_VARNISH, Long.toString(id));
        if (shared.retries == 0) {
            NEVER_SENT.forEach(shared.request::remove);
            if (shared.kind != BackendFetch.Kind.PASS) {
                shared.request.remove(FieldName.CACHE_CONTROL);
                shared.request.remove(CONTENT_RANGE);
            }
            if (shared.kind != BackendFetch.Kind.PASS && host().parameters().gzip()) {
                shared.request.set(FieldName.ACCEPT_ENCODING, "gzip");
            }

            rememberRequest();
        }
        backend = null;
        Action action = run(Hook.BACKEND_FETCH);
        return action == Action.FETCH ? selectBackend() : result(action);
    }

    private FetchAction selectBackend() {
        Backend chosen = director == null ? null : director.resolve(this);
        backend = chosen;
        if (chosen == null || chosen.isForcedSick()) {
            return FAILED;
        }
        BackendSpec spec = chosen.spec();
        shared.backend = chosen.routeOrNull();
        if (!shared.request.contains(FieldName.HOST) && spec.host() != null) {
            shared.request.set(FieldName.HOST, spec.hostHeader());
        }
        shared.connectTimeoutMs = FetchTimeout.CONNECT.forFetch(this, spec);
        shared.firstByteTimeoutMs = FetchTimeout.FIRST_BYTE.forFetch(this, spec);
        shared.betweenBytesTimeoutMs = FetchTimeout.BETWEEN_BYTES.forFetch(this, spec);
        return FetchAction.Step.FETCH;
    }

    @Override
    public FetchAction response() {
        HttpHead response = shared.response;
        if (isUnsolicited(response.status()) || !host().parameters().admitsFields(response)) {
            return FAILED;
        }
        shared.addMissingDate();
        response.remove(FETCH_ID);
        response.remove(LONG_STATUS);
        if (response.reason().isEmpty()) {
            response.setStatus(response.status(), reasonOf(response.status()));
        }
        for (FieldName name : List.of(FieldName.CACHE_CONTROL, FieldName.VARY)) {
            if (response.count(name) > 1) {
                response.set(name, Header.joined(response, name, ", "));
            }
        }
        CacheControl control = CacheControl.ofResponse(response);
        start(
                shared.kind == BackendFetch.Kind.PASS
                        ? new Lifetime(shared.nowMs(), 0, 0, 0, 0)
                        : defaultLifetime(control, shared.nowMs()));
        Action action = run(Hook.BACKEND_RESPONSE);
        if (action == Action.DELIVER && !Filters.prepareFetch(this)) {
            return FAILED;
        }
        if (action == Action.DELIVER && !isUncacheable()) {
            prepareObject();
        }
        return result(action);
    }

    /** Returns whether a response for the cache answers a range or condition that was not sent. */
    private boolean isUnsolicited(int status) {
        return shared.kind != BackendFetch.Kind.PASS
                && (status == 206
                        ? !shared.request.contains(ByteRange.RANGE)
                        : status == 304 && !Validators.isConditional(shared.request));
    }

    @Override
    public FetchAction error() {
        int status = longStatus;
        startSynthetic();
        start(new Lifetime(shared.nowMs(), 0, 0, 0, 0));
        longStatus = status;
        Action action = run(Hook.BACKEND_ERROR);
        byte[] body = takeBody();
        shared.syntheticBody = action == Action.DELIVER ? body : null;
        markResponse();
        return result(action);
    }

    /** Resets {@code beresp}, which a retry must not inherit. */
    private void start(Lifetime lifetime) {
        shared.lifetime = lifetime;
        shared.gzip = false;
        shared.gunzip = false;
        shared.filters = null;
        storage =
                "storage."
                        + (shared.kind == BackendFetch.Kind.PASS
                                ? "Transient"
                                : host().storageNames().getFirst());
        respondedMs = shared.nowMs();
        longStatus = 0;
    }

    private Lifetime defaultLifetime(CacheControl control, long now) {
        Parameters parameters = host().parameters();
        int status = shared.response.status();
        long ttlMs = NO_TTL_MS;
        if (CACHEABLE.contains(status) || CACHEABLE_IF_STATED.contains(status)) {
            ttlMs =
                    Freshness.explicitLifetimeMs(shared.response, control, now)
                            .orElse(
                                    CACHEABLE.contains(status)
                                            ? parameters.durationMs("default_ttl")
                                            : NO_TTL_MS);
        }
        // RFC 9111 section 4.2.4; VCL can still set a grace period.
        boolean strict = control.has("must-revalidate") || control.has("proxy-revalidate");
        long graceMs =
                strict
                        ? 0
                        : control.durationMs("stale-while-revalidate")
                                .orElse(parameters.durationMs("default_grace"));
        long errorMs = strict ? 0 : control.durationMs("stale-if-error").orElse(0);
        long ageMs = shared.lifetime.ageMs(now) / 1000 * 1000;
        return new Lifetime(
                now - ageMs, ttlMs, graceMs, errorMs, parameters.durationMs("default_keep"));
    }

    /** Adds the fields that tell the client side about this fetch. */
    private void markResponse() {
        shared.response.set(FETCH_ID, Long.toString(id));
        if (longStatus > 999) {
            shared.response.set(LONG_STATUS, Integer.toString(longStatus));
        }
    }

    private void prepareObject() {
        HttpHead response = shared.response;
        markResponse();
        if (program.imports("xkey")) {
            shared.tags =
                    Modules.tags(
                            TAG_FIELDS.stream()
                                    .map(name -> Header.joined(response, name, " "))
                                    .collect(Collectors.joining(" ")));
        }
        // A redirect from http to https must not be served over https, where it would loop.
        if (host().servesTls() && response.contains(FieldName.LOCATION)) {
            response.add(FieldName.VARY, X_FORWARDED_PROTO.toString());
        }
    }

    boolean isUncacheable() {
        return shared.uncacheable != null || shared.kind == BackendFetch.Kind.PASS;
    }

    /** As in Varnish, the flag cannot be cleared. */
    void setUncacheable(boolean uncacheable) {
        if (uncacheable) {
            shared.uncacheable = "VCL set beresp.uncacheable";
        }
    }

    void dropBody() {
        shared.sendsBody = false;
        shared.request.remove(FieldName.CONTENT_LENGTH);
    }

    private FetchAction result(Action action) {
        return switch (action) {
            case DELIVER -> FetchAction.Step.DELIVER;
            case RETRY -> FetchAction.Step.RETRY;
            case ABANDON, FAIL -> FetchAction.Step.ABANDON;
            case PASS ->
                    new FetchAction.Pass(
                            actionMs < 0 ? shared.lifetime.remainingMs(nowMs) : actionMs);
            case ERROR -> {
                longStatus = actionStatus;
                yield actionStatus == 0
                        ? FAILED
                        : new FetchAction.Failure(actionStatus % 1000, actionReason());
            }
            case FETCH, HASH, LOOKUP, OK, PIPE, PURGE, RESTART, SYNTH, VCL, LEAVE ->
                    throw new IllegalStateException(action + " on the backend side");
        };
    }
}
