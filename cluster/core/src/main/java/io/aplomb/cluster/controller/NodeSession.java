package io.aplomb.cluster.controller;

/** One period of a node's presence in the cluster, from joining to leaving. @param number counts the node's joins, from 1; leases and operation requests are bound to one session @param incarnation identifies the node's process; new at each start @param up whether the session is active @param barred whether voters refuse it lease grants because it is believed lost @param bars how many times it was revoked @param lastResult the sequence number of its last recorded result */
public record NodeSession(
        long number, String incarnation, boolean up, boolean barred, int bars, long lastResult) {
    NodeSession gone() {
        return new NodeSession(number, incarnation, false, true, bars, lastResult);
    }

    NodeSession recorded(long result) {
        return new NodeSession(number, incarnation, up, barred, bars, result);
    }

    NodeSession barred(boolean now) {
        return new NodeSession(number, incarnation, up, now, now ? bars + 1 : bars, lastResult);
    }
}
