package io.aplomb.cluster.lease;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.model.SafetySettings;

/**
 * The times of the heartbeat and lease protocol, in milliseconds. Immutable.
 *
 * @param heartbeatMs the interval between two heartbeats to a peer
 * @param silenceMs the time without an answer after which a voter reports a node as silent
 * @param leaseMs how long a grant is valid, counted from its request
 * @param daemonTimeoutMs how long resources keep running while the daemon cannot manage them
 */
public record LeaseTiming(int heartbeatMs, int silenceMs, int leaseMs, int daemonTimeoutMs) {
    /** The times of the default profile. */
    public static final LeaseTiming DEFAULT = of(SafetySettings.DEFAULT);

    /** Returns the times that the cluster's settings select. */
    public static LeaseTiming of(SafetySettings settings) {
        return new LeaseTiming(
                settings.heartbeatMs(),
                settings.silenceMs(),
                settings.leaseMs(),
                settings.daemonTimeoutMs());
    }

    long silenceNs() {
        return silenceMs * NS_PER_MS;
    }

    /** Returns the time without an answer after which a voter reports a node as suspect. */
    long suspicionNs() {
        return silenceNs() / 2;
    }

    long leaseNs() {
        return leaseMs * NS_PER_MS;
    }

    long daemonTimeoutNs() {
        return daemonTimeoutMs * NS_PER_MS;
    }
}
