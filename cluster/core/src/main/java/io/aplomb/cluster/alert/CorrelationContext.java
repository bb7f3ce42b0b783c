package io.aplomb.cluster.alert;

import java.util.Set;

/**
 * The view of the cluster that {@link AlertCorrelator} needs to separate root causes from
 * consequences.
 */
public interface CorrelationContext {

    /** Returns whether the node is a cluster member. */
    boolean isMember(String node);

    /** Returns whether the configuration requires the resource to run. */
    boolean shouldRun(String resource);

    /** Returns the resource's direct and indirect dependencies, excluding itself. */
    Set<String> dependencies(String resource);
}
