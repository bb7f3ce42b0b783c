package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * What the process asks of the kernel for itself (manual 3.1).
 *
 * @param descriptors {@code ulimit-n}, 0 for as many as the system allows
 * @param descriptorCeiling {@code fd-hard-limit}, 0 for none
 * @param strict {@code [no] strict-limits}, null where neither is written
 * @param dumpable {@code set-dumpable}
 * @param allowsSetuid {@code insecure-setuid-wanted}
 */
public record ProcessLimits(
        int descriptors,
        int descriptorCeiling,
        @Nullable Boolean strict,
        boolean dumpable,
        boolean allowsSetuid) {
    public static final ProcessLimits NONE = new ProcessLimits(0, 0, null, false, false);

    /** For the Java machine, event loops, listeners and checks. */
    private static final int RESERVED_DESCRIPTORS = 200;

    /** One to the client, one to the server. */
    private static final int PER_CONNECTION = 2;

    /** Whether the configuration bounds the descriptors. */
    public boolean isBounded() {
        return descriptors > 0 || descriptorCeiling > 0;
    }

    /**
     * The limit of descriptors to ask for.
     *
     * @param systemLimit the hard limit that the process has
     */
    public long wanted(long systemLimit, int maxConn) {
        long needed = RESERVED_DESCRIPTORS + (long) PER_CONNECTION * maxConn;
        long asked = descriptors > 0 ? descriptors : Math.max(systemLimit, needed);
        return descriptorCeiling > 0 ? Math.min(asked, descriptorCeiling) : asked;
    }

    /** The connections that so many descriptors are enough for. */
    public static int connectionsWithin(long limit) {
        return Math.clamp((limit - RESERVED_DESCRIPTORS) / PER_CONNECTION, 1, Integer.MAX_VALUE);
    }
}
