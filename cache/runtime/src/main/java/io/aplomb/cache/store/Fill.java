package io.aplomb.cache.store;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.base.Check;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A store's record of one fetch in progress. Other requests for the key wait for its head and then
 * follow its body; purges and bans that arrive meanwhile keep its result out of the store. It ends
 * with {@link #complete}, {@link #mark}, {@link #fail} or {@link #cancel}.
 *
 * <p>The public methods are confined to the fetch's event loop. The fields that other threads use
 * are guarded by the store's lock.
 */
public final class Fill {
    /** One waiting request. Not a record, because two requests are never equal. */
    static final class Waiting {
        private final Executor loop;
        private final Lookup.Waiter waiter;

        Waiting(Executor loop, Lookup.Waiter waiter) {
            this.loop = loop;
            this.waiter = waiter;
        }
    }

    final String key;

    /** Whether requests wait for this fetch. */
    final boolean exclusive;

    final long clearedBan;
    final Set<Waiting> waiters = new LinkedHashSet<>();

    /** The object, once its head is known. */
    @Nullable CachedObject object;

    /** Whether lookups may use {@link #object} before it is complete. */
    boolean streaming;

    /** The time since the epoch from which no further request waits for the head. */
    volatile long waitingEndsMs = Long.MAX_VALUE;

    private final Store store;
    private volatile String url = "";
    private final long clearedTagPurge;
    private boolean registered = true;
    private @Nullable Body body;

    Fill(Store store, String key, boolean exclusive, long clearedBan) {
        this.store = store;
        this.key = key;
        this.exclusive = exclusive;
        this.clearedBan = clearedBan;
        this.clearedTagPurge = store.purgedTags.newest();
    }

    /** Sets the URL by which operators find the object, if it is not the first line of the key. */
    public void setUrl(String fetched) {
        url = fetched;
    }

    CachedObject.Name name() {
        return new CachedObject.Name(key, url);
    }

    /**
     * Makes the requests that look up from this time on, since the epoch, not wait for the head.
     */
    public void limitWaiting(long endMs) {
        waitingEndsMs = endMs;
    }

    /** Returns whether other requests may be waiting for this fetch. */
    public boolean isExclusive() {
        return exclusive;
    }

    /**
     * Returns whether the store admits an object with this head and body length (-1 if unknown).
     */
    public boolean admits(StoredHead head, long lengthBytes) {
        return Math.max(0, lengthBytes) + head.encodedBytes() <= store.limits().maxObjectBytes();
    }

    /**
     * Creates the object, with an empty body to {@link #append} to, and opens it for the caller.
     *
     * @param lengthBytes the final length of the body, or -1 if unknown
     */
    public OpenObject begin(
            CachedObject.Description description,
            Lifetime lifetime,
            long lengthBytes,
            Executor loop) {
        return begin(description, lifetime, new Body(store.memory, lengthBytes), loop);
    }

    /** Creates an object that shares the body of a revalidated one, and opens it for the caller. */
    public OpenObject renew(
            CachedObject.Description description,
            Lifetime lifetime,
            OpenObject stale,
            Executor loop) {
        Body shared = Check.present(stale.object().body, "body");
        shared.retain();
        return begin(description, lifetime, shared, loop);
    }

    private OpenObject begin(
            CachedObject.Description description, Lifetime lifetime, Body content, Executor loop) {
        body = content;
        CachedObject created = new CachedObject(name(), description, lifetime, content, clearedBan);
        synchronized (store) {
            object = created;
            if (isPurged()) {
                cancel();
            }
        }
        return Check.present(created.open(loop), "reader");
    }

    /** Hands the object to the waiting requests, and to later ones, before its body is complete. */
    public void stream() {
        synchronized (store) {
            streaming = true;
            wakeAll(isPurged() ? null : object, false);
        }
    }

    /**
     * Copies a piece to the end of the body.
     *
     * @return false if the body has become too large to store; its readers still get the rest
     */
    public boolean append(ByteBuf piece) {
        Body content = Check.present(body, "body");
        long capacityBefore = content.capacityBytes();
        content.append(piece);
        boolean fits =
                admits(Check.present(object, "object").head(), content.lengthBytes())
                        && (content.capacityBytes() == capacityBefore || store.index.makeRoom());
        if (!fits) {
            synchronized (store) {
                streaming = false;
            }
            content.becomeWindow();
        }
        return fits;
    }

    /**
     * Returns whether the readers are ready for more. If not, any thread runs the callback later.
     */
    public boolean hasRoom(Runnable onRoom) {
        return Check.present(body, "body").hasRoom(onRoom);
    }

    /**
     * Ends the transfers that hold up others, of a body that is too large to store. Progress is
     * measured from one call to the next.
     */
    public void dropStalledReaders() {
        Check.present(body, "body").dropStalledReaders();
    }

    /** Returns whether the body is too large to store and has no reader left. */
    public boolean isUnwanted() {
        return Check.present(body, "body").isUnwanted();
    }

    /**
     * Ends the body and stores the object, unless it was invalidated or is too large.
     *
     * @param request the request, whose other matching variants the object replaces
     */
    public void complete(String trailers, HttpHead request) {
        Body content = Check.present(body, "body");
        content.end(BodySource.State.ENDED, trailers);
        synchronized (store) {
            if (registered && !content.isWindow() && !isPurged()) {
                store.add(Check.present(object, "object"), request);
                wakeAll(object, false);
            }
            cancel();
        }
        releaseBody();
    }

    /** Returns whether the store has a response that this fill's result would replace. */
    public boolean wouldReplaceResponse(HttpHead request) {
        return store.objects(key).stream()
                .anyMatch(old -> old.body != null && old.description().variant().matches(request));
    }

    /** Stores a mark instead of a response. A body that was begun must still be ended. */
    public void mark(CachedObject.Description description, Lifetime lifetime, HttpHead request) {
        synchronized (store) {
            if (registered) {
                store.add(
                        new CachedObject(name(), description, lifetime, null, clearedBan), request);
            }
            cancel();
        }
    }

    /** Ends the fill after a failure. Readers of a body that was begun see it truncated. */
    public void fail() {
        synchronized (store) {
            wakeAll(null, true);
            cancel();
        }
        if (body != null) {
            body.end(BodySource.State.FAILED, "");
            releaseBody();
        }
    }

    /** Withdraws the fill, so that nothing is stored and the waiting requests look up again. */
    public void cancel() {
        synchronized (store) {
            if (registered) {
                registered = false;
                store.unregister(this);
            }
            wakeAll(null, false);
        }
    }

    /** Returns whether a tag of the object has been purged. The caller holds the store's lock. */
    boolean isPurged() {
        return object != null
                && store.purgedTags.includesAny(object.description().tags(), clearedTagPurge);
    }

    private void releaseBody() {
        Check.present(body, "body").release();
        body = null;
        store.index.makeRoom();
    }

    private void wakeAll(@Nullable CachedObject fetched, boolean failed) {
        for (Waiting waiting : waiters) {
            OpenObject opened = fetched == null ? null : fetched.open(waiting.loop);
            waiting.loop.execute(() -> waiting.waiter.wake(opened, failed));
        }
        waiters.clear();
    }
}
