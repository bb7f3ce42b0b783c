package io.aplomb.balancer.routing.peers;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * State of a section's initial resync from its peers (peers-v2.0.txt, "Initial full resync").
 *
 * <p>One peer at a time is asked for all entries. The resync is complete when an up-to-date peer
 * has sent them, or when no peer has been available within the timeout.
 */
final class Resync {

    /** How long to wait for a peer to resync from. */
    static final long TIMEOUT_MS = 5_000;

    private final Set<String> partialSources = new HashSet<>();
    private @Nullable String source;
    private boolean complete;
    private boolean overdue;
    private long deadlineMs;

    Resync(long nowMs) {
        deadlineMs = nowMs + TIMEOUT_MS;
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

    /**
     * Returns whether local updates are held back until the resync ends, so that a counter
     * restarted at zero does not overwrite the true value elsewhere. A slow source holds them for
     * at most {@link #TIMEOUT_MS}.
     */
    boolean holdsUpdates() {
        return source != null && !overdue;
    }

    /**
     * Selects the connected peer as the resync source if one is needed, and returns whether it did.
     */
    boolean trySelectSource(String peer) {
        if (complete || source != null || partialSources.contains(peer)) {
            return false;
        }
        source = peer;
        return true;
    }

    /** Records that the peer has sent all its entries. */
    void transferFinished(String peer, boolean upToDate, long nowMs) {
        complete |= upToDate;
        if (!upToDate && peer.equals(source)) {
            partialSources.add(peer);
            deadlineMs = nowMs + TIMEOUT_MS;
        }
        if (peer.equals(source)) {
            source = null;
        }
    }

    /** Records that a peer disconnected, so that another may become the source. */
    void disconnected(String peer, long nowMs) {
        partialSources.remove(peer);
        if (peer.equals(source)) {
            source = null;
            deadlineMs = nowMs + TIMEOUT_MS;
        }
    }

    /** Applies the timeout. */
    void tick(long nowMs) {
        overdue = nowMs >= deadlineMs;
        complete |= source == null && overdue;
    }

    /** Returns the time at which the wait for a source ends. */
    long deadlineMs() {
        return deadlineMs;
    }
}
