/**
 * Device-based fencing: device selection, order, parameters, delays and retries, as pure functions
 * of configuration, input and time.
 *
 * <p>Sources: Pacemaker Explained, "Fencing"; pacemaker-fenced(7); the fence agent interface
 * (FenceAgentAPI); the observed agent calls of pacemaker-fenced 2.1.5.
 */
@NullMarked
package io.aplomb.cluster.fence;

import org.jspecify.annotations.NullMarked;
