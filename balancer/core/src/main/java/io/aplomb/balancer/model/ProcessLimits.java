package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * Resource limits and flags that the process requests from the kernel (manual 3.1).
 *
 * @param descriptors {@code ulimit-n}, 0 for the system maximum
 * @param descriptorCeiling {@code fd-hard-limit}, 0 for none
 * @param strict {@code [no] strict-limits}, null if not configured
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

    /** Descriptors reserved for the JVM, event loops, listeners and checks. */
    private static final int RESERVED_DESCRIPTORS = 200;

    /** One descriptor for the client and one for the server. */
    private static final int PER_CONNECTION = 2;

    /** Returns whether the configuration limits file descriptors. */
    public boolean isBounded() {
        return descriptors > 0 || descriptorCeiling > 0;
    }

    /**
     * Returns the file descriptor limit to request.
     *
     * @param systemLimit the current hard limit of the process
     */
    public long wanted(long systemLimit, int maxConn) {
        long needed = RESERVED_DESCRIPTORS + (long) PER_CONNECTION * maxConn;
        long asked = descriptors > 0 ? descriptors : Math.max(systemLimit, needed);
        return descriptorCeiling > 0 ? Math.min(asked, descriptorCeiling) : asked;
    }

    /** Returns the number of connections that a descriptor limit supports. */
    public static int connectionsWithin(long limit) {
        return Math.clamp((limit - RESERVED_DESCRIPTORS) / PER_CONNECTION, 1, Integer.MAX_VALUE);
    }
}
