package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.model.SafetySettings;

/**
 * Lease timing.
 *
 * @param leaseMs how long a voter's grant is valid, counted from the request
 * @param marginMs extra wait after a lease expires before resources start elsewhere, to allow for
 *     stopping and for clock drift
 */
public record LeaseSettings(int leaseMs, int marginMs) {

    /**
     * Defaults that give a takeover well under half a second; see docs/internals/safety.md for
     * their effects.
     */
    public static final LeaseSettings DEFAULT = new LeaseSettings(300, 50);

    /** The maximum lease time. */
    public static final int MAX_LEASE_MS = SafetySettings.MAX_LEASE_MS;

    /** Reads the settings from the cluster properties. */
    public static LeaseSettings of(ClusterState state) {
        SafetySettings settings = SafetySettings.of(state.cib()).settings();
        return new LeaseSettings(settings.leaseMs(), settings.marginMs());
    }

    long leaseNs() {
        return leaseMs * NS_PER_MS;
    }

    long marginNs() {
        return marginMs * NS_PER_MS;
    }
}
