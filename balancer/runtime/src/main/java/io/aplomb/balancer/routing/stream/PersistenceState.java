package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Persistence results for one request, such as the preferred server and cookie dates. Confined to
 * one event loop.
 */
public final class PersistenceState {

    private @Nullable ServerRuntime preferred;
    private boolean evenIfDown;
    private boolean forced;
    private boolean ignored;
    private final List<PendingStore> pendingStores = new ArrayList<>();
    private long firstSeenSeconds;
    private long lastSeenSeconds;

    void clear() {
        preferred = null;
        evenIfDown = false;
        forced = false;
        ignored = false;
        pendingStores.clear();
        firstSeenSeconds = 0;
        lastSeenSeconds = 0;
    }

    /** Copies the choice of a server. */
    void copyPreference(PersistenceState other) {
        preferred = other.preferred;
        evenIfDown = other.evenIfDown;
        forced = other.forced;
    }

    /** Sets the preferred server, unless one is already set. */
    public void prefer(ServerRuntime server, boolean evenWhenDown) {
        if (preferred == null) {
            preferred = server;
            evenIfDown = evenWhenDown;
        }
    }

    /**
     * Returns the preferred server for {@code ServerRequest.prefer}, or null to use load balancing.
     */
    public @Nullable ServerRuntime preferred() {
        return preferred;
    }

    /**
     * Returns whether to use the preferred server even if it is down ({@code option persist},
     * {@code force-persist}).
     */
    public boolean evenIfDown() {
        return evenIfDown;
    }

    /** Records that a {@code force-persist} condition matched. */
    public void force() {
        forced = true;
    }

    /** Returns whether to use a server that is down, without redispatching. */
    public boolean isForced() {
        return forced;
    }

    /** Records that an {@code ignore-persist} condition matched. */
    public void ignore() {
        ignored = true;
    }

    /** Returns whether the persistence cookie is ignored. */
    public boolean isIgnored() {
        return ignored;
    }

    /** Sets the dates from the cookie, in epoch seconds, or 0 if absent. */
    public void cookieDates(long lastSeen, long firstSeen) {
        lastSeenSeconds = lastSeen;
        firstSeenSeconds = firstSeen;
    }

    public long firstSeenSeconds() {
        return firstSeenSeconds;
    }

    public long lastSeenSeconds() {
        return lastSeenSeconds;
    }

    /** Clears the preferred server after it failed, so that load balancing picks another. */
    public void forgetServer() {
        preferred = null;
        evenIfDown = false;
    }

    /** Queues a key under which to store the server once the response arrives. */
    public void storeLater(TrackingTable table, Value key) {
        for (PendingStore pending : pendingStores) {
            if (pending.table.name().equals(table.name())) {
                return;
            }
        }
        pendingStores.add(new PendingStore(table, key));
    }

    /** Returns the queued keys, at most one per table. */
    public List<PendingStore> pendingStores() {
        return pendingStores;
    }

    /** A stick table and the key under which to store the server's id. */
    public record PendingStore(TrackingTable table, Value key) {}
}
