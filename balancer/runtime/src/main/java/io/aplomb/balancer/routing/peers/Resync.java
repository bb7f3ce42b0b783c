package io.aplomb.balancer.routing.peers;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a section that begins gets what the others know (peers-v2.0.txt, "Initial full resync").
 *
 * <p>One peer at a time is asked for everything. Once one that knew all has told it, or nobody was
 * there to ask for a while, this machine knows all.
 */
final class Resync {

    /** How long somebody to ask is waited for. */
    static final long PATIENCE_MS = 5_000;

    private final Set<String> knowNoMore = new HashSet<>();
    private @Nullable String teacher;
    private boolean complete;
    private boolean overdue;
    private long waitsUntilMs;

    Resync(long nowMs) {
        waitsUntilMs = nowMs + PATIENCE_MS;
    }

    /** Of a machine that knows all and asks nobody. */
    static Resync completed() {
        Resync resync = new Resync(0);
        resync.complete = true;
        return resync;
    }

    /** Whether this machine knows all. */
    boolean isComplete() {
        return complete;
    }

    /**
     * Whether changes wait for the end of a lesson, so that a count which began at zero here does
     * not replace the true one elsewhere. A slow teacher holds them for {@link #PATIENCE_MS} at
     * most.
     */
    boolean holdsNews() {
        return teacher != null && !overdue;
    }

    /** True if this peer, which is connected, is to be asked now. */
    boolean asks(String peer) {
        if (complete || teacher != null || knowNoMore.contains(peer)) {
            return false;
        }
        teacher = peer;
        return true;
    }

    /** The peer has told all it knows. */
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

    /** The connection to a peer is gone; another one may be asked. */
    void lost(String peer, long nowMs) {
        boolean _ = knowNoMore.remove(peer);
        if (peer.equals(teacher)) {
            teacher = null;
            waitsUntilMs = nowMs + PATIENCE_MS;
        }
    }

    /** Lets time pass. */
    void tick(long nowMs) {
        overdue = nowMs >= waitsUntilMs;
        complete |= teacher == null && overdue;
    }

    /** When somebody to ask is no longer waited for. */
    long waitsUntilMs() {
        return waitsUntilMs;
    }
}
