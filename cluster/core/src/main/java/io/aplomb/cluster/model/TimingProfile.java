package io.aplomb.cluster.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A consistent set of heartbeat and lease times, selected by the cluster property {@code timing}.
 * docs/internals/safety.md derives the times from the pause that each profile tolerates.
 */
public enum TimingProfile {
    /** Tolerates pauses of 2 s, and takes over within 3 s. For virtual machines. */
    DEFAULT(100, 2_400, 2_500, 100),
    /** Tolerates pauses of 150 ms, and takes over within 0.5 s. For dedicated hardware. */
    FAST(20, 260, 300, 50),
    /** Tolerates pauses of 10 s, and takes over within 13 s. For clouds and distant nodes. */
    RELAXED(250, 11_500, 12_000, 200);

    /** The name of the cluster property. */
    public static final String PROPERTY = "timing";

    final int heartbeatMs;
    final int silenceMs;
    final int leaseMs;
    final int marginMs;

    TimingProfile(int heartbeatMs, int silenceMs, int leaseMs, int marginMs) {
        this.heartbeatMs = heartbeatMs;
        this.silenceMs = silenceMs;
        this.leaseMs = leaseMs;
        this.marginMs = marginMs;
    }

    /** Returns the profile that a property value names, or empty if there is none. */
    public static Optional<TimingProfile> parse(String value) {
        return Arrays.stream(values()).filter(each -> each.value().equals(value)).findFirst();
    }

    /** Returns the property value that selects this profile. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }
}
