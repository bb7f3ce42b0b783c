package io.aplomb.cluster.agent;

/** The state of a resource, as a {@link ResourceAgent}'s monitor finds it. Immutable. */
public sealed interface MonitorResult
        permits MonitorResult.Running, MonitorResult.Stopped, Failure {
    /** The resource is healthy and not promoted. */
    MonitorResult RUNNING = new Running(false);

    /** The resource is healthy. */
    record Running(boolean promoted) implements MonitorResult {}

    /**
     * No part of the resource is active.
     *
     * @param reason why it has ended, if that is known; otherwise empty
     */
    record Stopped(String reason) implements MonitorResult {}
}
