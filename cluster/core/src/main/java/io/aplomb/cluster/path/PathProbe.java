package io.aplomb.cluster.path;

/**
 * A datagram that measures the path from one watchdog process to another. Immutable.
 *
 * @param incarnation identifies the sending process
 * @param sequence counts the small probes on this path. A large probe repeats the last number
 * @param urgent whether the receiver should send its own probes at the higher rate
 * @param maxBytes the largest UDP payload that fits the MTU of the sender's interface
 * @param paddedBytes the size of a large probe's UDP payload; 0 for a small probe
 */
public record PathProbe(
        long incarnation,
        long sequence,
        boolean urgent,
        int maxBytes,
        int paddedBytes,
        PathReport report) {}
