package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.Fetch;
import io.aplomb.base.Check;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.FetchAction;
import io.aplomb.cache.policy.FetchAction.Step;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.cache.rules.CacheControl;
import io.aplomb.cache.rules.Freshness;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.cache.rules.Validators;
import io.aplomb.cache.rules.Variant;
import io.aplomb.cache.store.CachedObject;
import io.aplomb.cache.store.Fill;
import io.aplomb.cache.store.OpenObject;
import io.aplomb.cache.store.Statistic;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one fetch, with one method for each step of {@link Policy.Fetch}. A storable
 * body is copied into the store as fast as it arrives; any other goes to the requester at its own
 * pace. Confined to one event loop.
 */
final class FetchMachine implements Fetch.Listener {
    /** The lifetime of a hit-for-miss mark for which the policy gives none, as in Varnish. */
    private static final long MARK_MS = 120_000;

    /** Bounds the memory of a body that is read before anything is decided on it. */
    private static final int PREFETCH_BYTES = 1 << 20;

    /** The period in which a client must make progress while others wait for it. */
    private static final long STALL_MS = 10_000;

    private static final int NOT_MODIFIED = 304;
    private static final FetchAction.Failure UNREACHABLE =
            new FetchAction.Failure(503, "Backend fetch failed");

    /** The request that waits for a fetch. */
    interface Requester {
        /** Returns the request body for one attempt, or null if there is none. */
        @Nullable BodySource body();

        /** Returns whether it can serve a stale object if the fetch fails. */
        boolean hasFallback();

        void interim(HttpHead head);

        /** Hands over the response, with its object if it is being stored. */
        void fetched(
                Fetch transfer,
                BackendFetch result,
                BodySource body,
                @Nullable CachedObject object);

        void failed(Fetch transfer, boolean proxyError);
    }

    private final Cache cache;
    private final Fetch transfer;
    private final BackendFetch fetch;
    private final Executor loop;
    private @Nullable Fill fill;
    private @Nullable OpenObject stale;
    private Policy.@Nullable Fetch steps;
    private @Nullable Requester requester;
    private @Nullable BufferedBody prefetching;
    private boolean conditional;
    private @Nullable Slice slice;
    private String sliceTag = "";
    private long sentMs;

    /** Whether the body goes to the store, so that the fetch does not depend on the requester. */
    private boolean storing;

    /** Whether the requester reads the body from the server. */
    private boolean handedOver;

    /** Whether the fetch holds one of the store's permits for those whose client has left. */
    private boolean detached;

    private boolean ended;

    /**
     * Creates the machine, and turns the client's request into the cache's.
     *
     * @param fill the store's record of the fetch, or null for a pass
     * @param stale the object to revalidate, which the machine closes
     */
    FetchMachine(
            Cache cache,
            Fetch transfer,
            BackendFetch fetch,
            @Nullable Fill fill,
            @Nullable OpenObject stale,
            Executor loop) {
        this.cache = cache;
        this.transfer = transfer;
        this.fetch = fetch;
        this.fill = fill;
        this.stale = stale;
        this.loop = loop;
        if (fill != null) {
            fetch.request.setMethod("GET");
            Validators.removeConditions(fetch.request);
            conditional =
                    stale != null
                            && Validators.addConditions(
                                    fetch.request, stale.object().description().unedited());
        }
    }

    void bind(Policy.Fetch policy) {
        steps = policy;
        if (fill != null) {
            fill.setUrl(fetch.url);
        }
    }

    /** Asks the server for one slice only. */
    void restrictTo(Slice part, String tag) {
        slice = part;
        sliceTag = tag;
        fetch.request.set(ByteRange.RANGE, part.range());
    }

    private Policy.Fetch steps() {
        return Check.present(steps, "policy");
    }

    /**
     * Starts the fetch.
     *
     * @param waiting the request that waits for it, or null in the background
     */
    void start(@Nullable Requester waiting) {
        requester = waiting;
        cache.store().count(Statistic.FETCHES);
        request();
    }

    /** Called when the requester ends. The fetch continues if other requests may want it. */
    void detach() {
        requester = null;
        if (ended || storing) {
            return;
        }
        detached =
                fill != null
                        && fill.isExclusive()
                        && !handedOver
                        && cache.store().detachedFetches().tryAcquire();
        if (!detached) {
            if (fill != null) {
                fill.cancel();
            }
            end();
        }
    }

    private void request() {
        FetchAction action = steps().request();
        if (action != Step.FETCH) {
            continueWith(action);
            return;
        }
        sentMs = fetch.nowMs();
        BodySource body = fetch.sendsBody && requester != null ? requester.body() : null;
        transfer.start(
                new Fetch.Target(
                        fetch.backend,
                        fetch.connectTimeoutMs,
                        fetch.firstByteTimeoutMs,
                        fetch.betweenBytesTimeoutMs),
                body,
                this);
    }

    private void continueWith(FetchAction action) {
        switch (action) {
            case FetchAction.Failure failure -> error(failure);
            case Step.RETRY -> {
                if (++fetch.retries > cache.policy().maxRetries()) {
                    error(UNREACHABLE);
                } else {
                    request();
                }
            }
            case Step.ABANDON, Step.PROXY_ERROR -> abandon(action == Step.PROXY_ERROR);
            case Step.FETCH, Step.DELIVER ->
                    throw new IllegalStateException(action + " is not allowed at this step");
            case FetchAction.Pass _ ->
                    throw new IllegalStateException("pass is allowed only for a response");
        }
    }

    @Override
    public void interim() {
        if (requester != null) {
            requester.interim(fetch.response);
        }
    }

    @Override
    public void failed() {
        error(UNREACHABLE);
    }

    @Override
    public void responded(BodySource body) {
        long nowMs = fetch.nowMs();
        if (slice != null) {
            slice.normalize(fetch.response);
        }
        resetResult(nowMs - Freshness.initialAgeMs(fetch.response, nowMs - sentMs));
        if (stale != null
                && conditional
                && fetch.response.status() == NOT_MODIFIED
                && !merge(stale)) {
            body.close();
            error(UNREACHABLE);
            return;
        }
        FetchAction action = steps().response();
        if (action instanceof FetchAction.Pass(long durationMs)) {
            fetch.lifetime = new Lifetime(nowMs, durationMs, 0, 0, 0);
            mark(CachedObject.Kind.HIT_FOR_PASS, "pass", fetch.lifetime);
            prefetch(content(body), this::handOver);
        } else if (action == Step.DELIVER) {
            changeStore();
            prefetch(content(body), this::deliver);
        } else {
            body.close();
            continueWith(action);
        }
    }

    /**
     * Reads a body that is not streamed, so that a failure can still be turned into an error page.
     */
    private void prefetch(BodySource body, Consumer<BodySource> next) {
        if (fetch.revalidated || (fetch.stream && !fetch.esi)) {
            next.accept(body);
            return;
        }
        BufferedBody start = new BufferedBody(body);
        prefetching = start;
        start.buffer(
                PREFETCH_BYTES,
                () -> {
                    prefetching = null;
                    if (start.isTruncated()) {
                        start.close();
                        error(UNREACHABLE);
                        return;
                    }
                    byte[] document = fetch.esi ? start.whole() : null;
                    fetch.esi &= document == null || cache.filters().hasMarkup(fetch, document);
                    next.accept(start);
                });
    }

    private void resetResult(long originMs) {
        fetch.lifetime = new Lifetime(originMs, 0, 0, 0, 0);
        fetch.uncacheable = null;
        fetch.unedited = null;
        fetch.storage = null;
        fetch.syntheticBody = null;
        fetch.revalidated = false;
        fetch.stream = true;
        fetch.esi = false;
        fetch.tags = Set.of();
    }

    /** Moves the fetch to the store that the policy chose. A confirmed body stays where it is. */
    private void changeStore() {
        if (fill != null
                && slice == null
                && fetch.storage != null
                && !fetch.revalidated
                && cache.otherStores() != null) {
            markUncacheable("stored in " + fetch.storage);
            fill = cache.otherStores().apply(fetch.storage);
        }
    }

    /** Replaces a 304 by the stored head that it updates (RFC 9111 section 4.3.4). */
    private boolean merge(OpenObject confirmed) {
        cache.store().count(Statistic.REVALIDATIONS);
        fetch.revalidated = true;
        String age = fetch.response.firstValue(FieldName.AGE);
        boolean fits =
                confirmed
                        .object()
                        .description()
                        .unedited()
                        .updatedBy(fetch.response)
                        .copyTo(fetch.response);
        Framing.declare(fetch.response, confirmed.object().lengthBytes());
        return fits && (age.isEmpty() || fetch.response.add(FieldName.AGE, age));
    }

    /** Returns the body of the response: the stored one after a 304, otherwise the filtered one. */
    private BodySource content(BodySource received) {
        if (!fetch.revalidated) {
            return cache.filters().fetched(fetch, received);
        }
        received.close();
        CachedObject confirmed = Check.present(stale, "stale object").object();
        fetch.esi = confirmed.isEsi();
        return Check.present(confirmed.open(loop), "reader").body();
    }

    private void error(FetchAction.Failure failure) {
        resetResult(fetch.nowMs());
        fetch.response.startResponse(1, failure.status(), StatusText.of(failure.status()));
        fetch.response.setStatus(failure.status(), failure.reason());
        FetchAction action = steps().error();
        if (action == Step.DELIVER) {
            deliver(BodySource.of(Objects.requireNonNullElse(fetch.syntheticBody, new byte[0])));
        } else if (action == Step.RETRY && fetch.retries < cache.policy().maxRetries()) {
            continueWith(action);
        } else {
            abandon(action == Step.PROXY_ERROR);
        }
    }

    private void abandon(boolean proxyError) {
        cache.store().count(Statistic.FETCH_FAILURES);
        if (fill != null) {
            fill.fail();
        }
        Requester waiting = requester;
        end();
        if (waiting != null) {
            waiting.failed(transfer, proxyError);
        }
    }

    private void deliver(BodySource body) {
        if (fill == null) {
            handOver(body);
            return;
        }
        StoredHead head = StoredHead.of(fetch.response);
        Variant variant =
                fetch.ignoresVary
                        ? Variant.ANY
                        : Variant.of(fetch.response, fetch.request, fetch.variesByCoding)
                                .orElse(null);
        String refusal = variant == null ? "Vary: *" : refusal(fill, head, body);
        boolean serverError = !fetch.revalidated && fetch.isError.test(head.status());
        if (serverError && prefersStale(refusal == null)) {
            body.close();
            abandon(false);
        } else if (variant != null && refusal == null) {
            store(fill, describe(head, variant), body);
        } else if (serverError) {
            // No mark: it would turn coalescing off at the moment when the server recovers.
            fill.fail();
            handOver(body);
        } else {
            markUncacheable(Check.present(refusal, "refusal"));
            handOver(body);
        }
    }

    private @Nullable String refusal(Fill target, StoredHead head, BodySource body) {
        if (fetch.uncacheable != null) {
            return fetch.uncacheable;
        } else if (fetch.lifetime.endMs() <= fetch.nowMs()) {
            return "no lifetime";
        }
        return target.admits(head, body.lengthBytes()) ? null : "too large";
    }

    /**
     * Returns whether the stale object is kept in place of an error response. An error that may be
     * stored replaces it, except within {@code stale-if-error}.
     */
    private boolean prefersStale(boolean storable) {
        if (stale == null || (requester != null && !requester.hasFallback())) {
            return false;
        }
        Lifetime lifetime = stale.object().lifetime();
        return (storable ? lifetime.withGraceMs(0) : lifetime).coversError(fetch.nowMs());
    }

    private CachedObject.Description describe(StoredHead head, Variant variant) {
        StoredHead unedited = fetch.unedited == null ? head : StoredHead.of(fetch.unedited);
        // A cookie that the rules kept out of the stored head must not return with a later 304.
        unedited = unedited.equals(head) ? head : unedited.without(FieldName.SET_COOKIE);
        return new CachedObject.Description(
                CachedObject.Kind.RESPONSE,
                head,
                unedited,
                variant,
                slice == null
                        ? Set.copyOf(fetch.tags)
                        : Stream.concat(fetch.tags.stream(), Stream.of(sliceTag))
                                .collect(Collectors.toUnmodifiableSet()),
                fetch.esi,
                "");
    }

    private void markUncacheable(String reason) {
        if (fill != null && fetch.keepsStored && fill.wouldReplaceResponse(fetch.request)) {
            fill.cancel();
            return;
        }
        boolean hasLifetime =
                reason.equals(fetch.uncacheable) && fetch.lifetime.remainingMs(fetch.nowMs()) > 0;
        long durationMs = hasLifetime ? fetch.lifetime.remainingMs(fetch.nowMs()) : MARK_MS;
        mark(
                CachedObject.Kind.HIT_FOR_MISS,
                reason,
                new Lifetime(fetch.nowMs(), durationMs, 0, 0, 0));
    }

    private void mark(CachedObject.Kind kind, String reason, Lifetime lifetime) {
        if (fill != null) {
            Variant variant = Variant.of(fetch.response, fetch.request, false).orElse(Variant.ANY);
            // Bans match a mark by its head, but the cookie of its client is not kept.
            StoredHead head = StoredHead.of(fetch.response).without(FieldName.SET_COOKIE);
            fill.mark(
                    new CachedObject.Description(
                            kind, head, head, variant, Set.of(), false, reason),
                    lifetime,
                    fetch.request);
        }
    }

    /** Gives a body that is not stored to the requester, whose end then ends the fetch. */
    private void handOver(BodySource body) {
        handedOver = true;
        if (requester == null) {
            body.close();
            end();
        } else {
            requester.fetched(transfer, fetch, body, null);
        }
    }

    private void store(Fill target, CachedObject.Description description, BodySource body) {
        storing = true;
        if (fetch.response.contains(FieldName.SET_COOKIE)
                || CacheControl.ofResponse(fetch.response).has("private")) {
            cache.store().count(Statistic.STORED_PRIVATE);
        }
        if (fetch.revalidated) {
            OpenObject renewed =
                    target.renew(
                            description,
                            fetch.lifetime,
                            Check.present(stale, "stale object"),
                            loop);
            target.complete(body.trailers(), fetch.request);
            body.close();
            end();
            handOver(renewed);
        } else {
            new Copy(
                            target,
                            body,
                            target.begin(description, fetch.lifetime, body.lengthBytes(), loop))
                    .start();
        }
    }

    private void handOver(OpenObject stored) {
        if (requester == null) {
            stored.close();
        } else {
            requester.fetched(transfer, fetch, stored.body(), stored.object());
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            if (detached) {
                cache.store().detachedFetches().release();
            }
            if (prefetching != null) {
                prefetching.close();
            }
            transfer.close();
            if (stale != null) {
                stale.close();
                stale = null;
            }
            steps().end();
        }
    }

    /** Copies a body from the server into the store. */
    private final class Copy {
        private final Fill target;
        private final BodySource source;
        private final Runnable pump = this::pump;
        private final Runnable pumpLater = this::schedulePump;

        /** The requester's reader, until it is handed over. */
        private @Nullable OpenObject pending;

        private boolean tooLarge;

        Copy(Fill target, BodySource source, OpenObject own) {
            this.target = target;
            this.source = source;
            this.pending = own;
        }

        private void schedulePump() {
            loop.execute(pump);
        }

        void start() {
            if (fetch.stream) {
                target.stream();
            }
            // A body that has already arrived is stored before the client can ask for it again.
            pump();
        }

        private void pump() {
            BodySource.State state = ended ? BodySource.State.OPEN : copyAvailable();
            if (state == BodySource.State.FAILED) {
                source.close();
                if (pending != null && !fetch.stream) {
                    pending.close();
                    pending = null;
                    abandon(false);
                    return;
                }
                cache.store().count(Statistic.FETCH_FAILURES);
                target.fail();
                end();
            } else if (state == BodySource.State.ENDED) {
                target.complete(source.trailers(), fetch.request);
                source.close();
                end();
            }
            OpenObject own = pending;
            if (own != null && (fetch.stream || tooLarge || ended)) {
                pending = null;
                handOver(own);
            }
        }

        private void checkReaders() {
            if (!ended) {
                target.dropStalledReaders();
                CompletableFuture.delayedExecutor(STALL_MS, TimeUnit.MILLISECONDS, loop)
                        .execute(this::checkReaders);
            }
        }

        private BodySource.State copyAvailable() {
            while (target.hasRoom(pumpLater)) {
                if (target.isUnwanted()) {
                    return BodySource.State.FAILED;
                }
                ByteBuf piece = source.read(pump);
                if (piece == null) {
                    return source.state();
                }
                boolean fits = target.append(piece);
                piece.release();
                if (!fits && !tooLarge) {
                    tooLarge = true;
                    markUncacheable("too large");
                    checkReaders();
                }
            }
            return BodySource.State.OPEN;
        }
    }
}
