package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A load-balancing algorithm with its cursor (HAProxy manual, keyword {@code balance}).
 *
 * <p>Not thread-safe: the owner calls all methods under one lock. Which group to offer, the active
 * servers or the backup ones, is the owner's decision.
 *
 * @param <C> the owner's type of server
 */
public interface Balancer<C extends Candidate> {

    /**
     * Replaces the candidates; those not usable or of effective weight 0 are left out. To be called
     * each time a server's state or weight changes. What the algorithm remembers of servers that
     * stay is kept.
     */
    void update(List<? extends C> candidates);

    /** All servers of the backend, usable or not: their requests are its load. */
    default void loadOf(List<? extends C> servers) {}

    /**
     * Chooses a server, or returns null: there is no candidate, or all that could be chosen are
     * saturated and the request has to wait in the queue of the backend.
     *
     * <p>The avoided server of the selection is returned only if there is no other.
     */
    @Nullable C pick(Selection selection);

    /**
     * True if servers that are not usable keep their keys or turns: then {@link #update} wants to
     * know of all servers of the group.
     */
    default boolean keepsPlaces() {
        return false;
    }

    /** True if it wants to hear of {@link #released}. */
    default boolean followsLoad() {
        return false;
    }

    /** A request has left that server. */
    default void released(C server) {}

    /** True if weight changes take effect at once, so that {@code slowstart} works. */
    boolean dynamic();
}
