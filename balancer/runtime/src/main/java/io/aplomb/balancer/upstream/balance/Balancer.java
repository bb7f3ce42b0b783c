package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A load-balancing algorithm and its state (HAProxy manual, keyword {@code balance}).
 *
 * <p>Not thread-safe: the owner calls all methods under one lock. The owner also decides whether
 * the active or the backup servers are the candidates.
 *
 * @param <C> the owner's server type
 */
public interface Balancer<C extends Candidate> {

    /**
     * Replaces the candidates, ignoring those that are unusable or have an effective weight of 0.
     * Must be called whenever a server's state or weight changes. The state of the remaining
     * servers is preserved.
     */
    void update(List<? extends C> candidates);

    /** Sets all servers of the backend, usable or not, whose requests make up its total load. */
    default void loadOf(List<? extends C> servers) {}

    /**
     * Selects a server. Returns null if there is no candidate, or if all eligible ones are
     * saturated and the request must wait in the backend queue.
     *
     * <p>The server that the selection avoids is returned only if there is no other.
     */
    @Nullable C pick(Selection selection);

    /**
     * Returns whether unusable servers keep their keys or turns. If so, {@link #update} must
     * receive all servers of the group.
     */
    default boolean retainsUnusableServers() {
        return false;
    }

    /** Returns whether the owner must call {@link #released}. */
    default boolean tracksLoad() {
        return false;
    }

    /** Notifies the algorithm that a request on the server has finished. */
    default void released(C server) {}
}
