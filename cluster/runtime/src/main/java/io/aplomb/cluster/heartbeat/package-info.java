/**
 * Links between the nodes of a cluster: who is there, and messages to those who are. {@link
 * io.aplomb.cluster.heartbeat.PeerWatch} decides, the rest brings it what happens.
 * docs/cluster-links.md.
 */
@NullMarked
package io.aplomb.cluster.heartbeat;

import org.jspecify.annotations.NullMarked;
