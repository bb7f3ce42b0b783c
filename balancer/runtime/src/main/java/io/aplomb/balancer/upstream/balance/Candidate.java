package io.aplomb.balancer.upstream.balance;

/**
 * The view of a server that a balancing algorithm has.
 *
 * <p>Load metrics are read on every selection. {@link #id}, {@link #effectiveWeight} and {@link
 * #usable} are read only in {@link Balancer#update}, so the owner must call {@code update} when one
 * of them changes.
 */
public interface Candidate {

    /** Effective weight of one unit of configured weight at full throttle. */
    int WEIGHT_SCALE = 16;

    /** Largest configurable {@code weight} (HAProxy manual, server keyword weight). */
    int MAX_WEIGHT = 256;

    /** Largest effective weight, and the number of hash ring positions reserved for each server. */
    int MAX_EFFECTIVE_WEIGHT = MAX_WEIGHT * WEIGHT_SCALE;

    /**
     * Returns the server's {@code id} in its backend, starting at 1 and unique among the
     * candidates.
     */
    int id();

    /**
     * Returns the configured weight times {@link #WEIGHT_SCALE}, reduced during slow start. Ranges
     * from 0, at which the server receives no new clients, to {@link #MAX_EFFECTIVE_WEIGHT}.
     */
    int effectiveWeight();

    /**
     * Returns whether the server is up (or going down), and neither in maintenance nor draining.
     */
    boolean usable();

    /**
     * Returns the number of requests or connections in progress plus those in the server's own
     * queue.
     */
    int activeConnections();

    /**
     * Returns whether the server has reached its connection limit or has queued requests.
     * Algorithms without a key skip such a server, so that the request waits for any server.
     */
    boolean saturated();

    /**
     * Returns whether the server is saturated and its queue has reached {@code maxqueue}, if that
     * is set.
     */
    default boolean queueFull() {
        return saturated();
    }

    /** Returns the server's name in its backend. */
    String name();

    /** Returns the server's first position on the hash ring ({@code hash-key id}). */
    default int hashKey() {
        return id() * MAX_EFFECTIVE_WEIGHT;
    }
}
