package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.path.Requirements;
import java.util.Optional;
import java.util.Set;

/** States which nodes a service needs. One thread calls it, and it must not block. */
public interface RequirementsSource {
    /**
     * Returns the requirements, or empty if the state has no service yet.
     *
     * @param excluded the nodes that are excluded because of their network paths
     */
    Optional<Requirements> in(ClusterState state, Set<String> excluded);
}
