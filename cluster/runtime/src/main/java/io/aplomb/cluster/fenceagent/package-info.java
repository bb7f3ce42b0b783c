/**
 * Fence devices: runs the agents that power off machines, as decided by {@code
 * io.aplomb.cluster.fence}.
 */
@NullMarked
package io.aplomb.cluster.fenceagent;

import org.jspecify.annotations.NullMarked;
