package io.aplomb.doctor.facts;

/**
 * The heartbeats between this machine's node and one other node.
 *
 * @param port the UDP port of the other node
 * @param connected whether a TCP link to its daemon is up
 * @param heard whether it answers heartbeats
 * @param longestGapMs the longest time for which it has not answered
 * @param limitMs the time without an answer after which it is considered lost
 */
public record HeartbeatStatus(
        String node, int port, boolean connected, boolean heard, long longestGapMs, long limitMs) {}
