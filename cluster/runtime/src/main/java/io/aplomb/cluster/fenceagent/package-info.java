/**
 * Fence devices: runs the agents that switch machines off, as {@code io.aplomb.cluster.fence}
 * decides.
 */
@NullMarked
package io.aplomb.cluster.fenceagent;

import org.jspecify.annotations.NullMarked;
