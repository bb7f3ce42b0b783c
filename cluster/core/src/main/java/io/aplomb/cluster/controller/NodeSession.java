package io.aplomb.cluster.controller;

/**
 * One period of a node's presence in the cluster, from joining to leaving.
 *
 * @param number counts the node's joins, from 1; leases and operation requests are bound to one
 *     session
 * @param incarnation identifies the node's process; new at each start
 * @param up whether the session is active
 * @param withRevoked whether voters refuse it lease grants because it is believed lost
 * @param revocations how many times it was revoked
 * @param lastResult the sequence number of its last recorded result
 */
public record NodeSession(
        long number,
        String incarnation,
        boolean up,
        boolean withRevoked,
        int revocations,
        long lastResult) {
    NodeSession ended() {
        return new NodeSession(number, incarnation, false, true, revocations, lastResult);
    }

    NodeSession withLastResult(long result) {
        return new NodeSession(number, incarnation, up, withRevoked, revocations, result);
    }

    NodeSession withRevoked(boolean isRevoked) {
        return new NodeSession(
                number,
                incarnation,
                up,
                isRevoked,
                isRevoked ? revocations + 1 : revocations,
                lastResult);
    }
}
