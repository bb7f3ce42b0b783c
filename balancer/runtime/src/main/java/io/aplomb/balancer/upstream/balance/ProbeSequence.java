package io.aplomb.balancer.upstream.balance;

import java.util.List;

/** The sequence of servers that a hash balancer tries for a key. */
interface ProbeSequence {

    /** Assigns positions to the servers. The list must not be empty. */
    void assignPositions(List<? extends Candidate> servers);

    /** Returns the position of a key before its first step. */
    long initialPosition(Selection selection);

    /**
     * Returns the next position.
     *
     * @param step the step number, starting at 0
     */
    long step(long position, int step, Selection selection);

    /** Returns the index of the server at a position. */
    int serverAt(long position);

    /** Returns a server's weight in configuration units, at least 1. */
    static int weight(Candidate server) {
        return Math.max(1, server.effectiveWeight() / Candidate.WEIGHT_SCALE);
    }
}
