/**
 * The executor that runs resource operations on one node, and the agents that it calls: OCF
 * resource agents, init scripts, systemd units, fence devices and built-in agents.
 */
@NullMarked
package io.aplomb.cluster.agent;

import org.jspecify.annotations.NullMarked;
