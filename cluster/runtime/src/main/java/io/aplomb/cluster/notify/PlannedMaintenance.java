package io.aplomb.cluster.notify;

import io.aplomb.cluster.controller.ClusterState;
import java.util.Optional;

/**
 * The source of the planned maintenance, which a higher module provides through the {@link
 * java.util.ServiceLoader}. Thread-safe.
 */
public interface PlannedMaintenance {
    /** Returns the node that is being maintained in a state. Does not block. */
    Optional<String> maintainedNode(ClusterState state);
}
