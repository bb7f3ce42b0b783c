package io.aplomb.balancer.upstream.health;

/** Reasons for taking a server out of rotation regardless of its checks. */
public enum AdminMode {
    /** Set by {@code set server ... state maint}, {@code disable server} or {@code disabled}. */
    FORCED_MAINT,
    /** The tracked server is in maintenance. */
    INHERITED_MAINT,
    /** The server's name does not resolve. */
    RESOLUTION_MAINT,
    /** Set by {@code set server ... state drain}. */
    FORCED_DRAIN,
    /** The tracked server is draining. */
    INHERITED_DRAIN
}
