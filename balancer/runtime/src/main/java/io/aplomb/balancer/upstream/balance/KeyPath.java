package io.aplomb.balancer.upstream.balance;

import java.util.List;

/** The way of a key from server to server. */
interface KeyPath {

    /** Gives the servers their places; at least one. */
    void place(List<? extends Candidate> servers);

    /** Where a key begins, before its first step. */
    long begin(Selection selection);

    /**
     * The next position.
     *
     * @param step 0 for the first
     */
    long step(long position, int step, Selection selection);

    /** The index of the server at a position. */
    int serverAt(long position);

    /** The weight of a server as configured. */
    static int weight(Candidate server) {
        return Math.max(1, server.effectiveWeight() / Candidate.WEIGHT_SCALE);
    }
}
