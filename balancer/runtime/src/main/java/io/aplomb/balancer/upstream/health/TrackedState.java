package io.aplomb.balancer.upstream.health;

/**
 * Immutable snapshot of a server's state for the servers that {@code track} it. As it is a copy, a
 * tracker in another backend needs only its own lock.
 *
 * @param number sequence number, increasing with each snapshot of the server
 * @param server the full name, such as "be/s"
 * @param check the server's health check, or that of the server which it tracks in turn
 */
public record TrackedState(
        long number,
        String server,
        ServerState state,
        boolean inMaintenance,
        boolean drained,
        CheckMetrics check,
        CheckMetrics agent) {}
