package io.aplomb.cluster.alert;

import java.util.Set;

/** The view of the cluster that {@link Causes} needs to separate root causes from consequences. */
public interface Situation {

    /** Returns whether the node is a cluster member. */
    boolean isMember(String node);

    /** Returns whether the configuration requires the resource to run. */
    boolean isWanted(String resource);

    /** Returns the resource's direct and indirect dependencies, excluding itself. */
    Set<String> needs(String resource);
}
