package io.aplomb.balancer.routing.peers;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** State of a section's initial resync from its peers (peers-v2.0.txt, "Initial full resync"). <p>One peer at a time is asked for all entries. The resync is complete when an up-to-date peer has sent them, or when no peer has been available within the timeout. */
final class Resync {

    /** How long to wait for a peer to resync from. */
    static final long PATIENCE_MS = 5_000;

    private final Set<String> knowNoMore = new HashSet<>();
    private @Nullable String teacher;
    private boolean complete;
    private boolean overdue;
    private long waitsUntilMs;

    Resync(long nowMs) {
        waitsUntilMs = nowMs + PATIENCE_MS;
    }

    /** Returns an instance that is already complete and requests nothing. */
    static Resync completed() {
        Resync resync = new Resync(0);
        resync.complete = true;
        return resync;
    }

    /** Returns whether the local tables are up to date. */
    boolean isComplete() {
        return complete;
    }

    /** Returns whether local updates are held back until the resync ends, so that a counter restarted at zero does not overwrite the true value elsewhere. A slow source holds them for at most {@link #PATIENCE_MS}. */
    boolean holdsNews() {
        return teacher != null && !overdue;
    }

    /** Selects the connected peer as the resync source if one is needed, and returns whether it did. */
    boolean asks(String peer) {
        if (complete || teacher != null || knowNoMore.contains(peer)) {
            return false;
        }
        teacher = peer;
        return true;
    }

    /** Records that the peer has sent all its entries. */
    void taught(String peer, boolean all, long nowMs) {
        complete |= all;
        if (!all && peer.equals(teacher)) {
            boolean _ = knowNoMore.add(peer);
            waitsUntilMs = nowMs + PATIENCE_MS;
        }
        if (peer.equals(teacher)) {
            teacher = null;
        }
    }

    /** Records that a peer disconnected, so that another may become the source. */
    void lost(String peer, long nowMs) {
        boolean _ = knowNoMore.remove(peer);
        if (peer.equals(teacher)) {
            teacher = null;
            waitsUntilMs = nowMs + PATIENCE_MS;
        }
    }

    /** Applies the timeout. */
    void tick(long nowMs) {
        overdue = nowMs >= waitsUntilMs;
        complete |= teacher == null && overdue;
    }

    /** Returns the time at which the wait for a source ends. */
    long waitsUntilMs() {
        return waitsUntilMs;
    }
}
