package io.aplomb.cluster.agent;

/** Exit codes of resource agents (OCF Resource Agent API 1.1, section 3.5, and Pacemaker's). */
final class Ocf {

    /** The action succeeded. From a monitor: the resource is running. */
    public static final int SUCCESS = 0;

    public static final int GENERIC_ERROR = 1;

    /** The agent does not implement the action. */
    public static final int UNIMPLEMENTED = 3;

    public static final int INSUFFICIENT_PRIVILEGES = 4;

    /** A required component is missing on this node. */
    public static final int NOT_INSTALLED = 5;

    /** The configuration is invalid on every node. */
    public static final int NOT_CONFIGURED = 6;

    /** The resource is cleanly stopped. */
    public static final int NOT_RUNNING = 7;

    public static final int RUNNING_PROMOTED = 8;
    public static final int FAILED_PROMOTED = 9;

    /** The resource is running but is likely to fail. */
    public static final int DEGRADED = 190;

    public static final int DEGRADED_PROMOTED = 191;

    /** The outcome is unknown. Used for cancelled operations. */
    public static final int UNKNOWN = 193;

    private Ocf() {}

    /**
     * Returns whether a monitor's exit code means that the resource is active and would need a
     * stop.
     */
    public static boolean isActive(int rc) {
        return switch (rc) {
            case SUCCESS, RUNNING_PROMOTED, FAILED_PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
            default -> false;
        };
    }
}
