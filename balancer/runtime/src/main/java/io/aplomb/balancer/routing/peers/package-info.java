/**
 * The {@code peers} protocol of HAProxy, version 2.1 (its {@code doc/peers-v2.0.txt}): machines
 * keep stick tables together.
 *
 * <p>{@link io.aplomb.balancer.routing.peers.PeerSession} decides what is said on one connection
 * and {@link io.aplomb.balancer.routing.peers.Contact} when there is to be one; both know no
 * socket. {@link io.aplomb.balancer.routing.peers.PeerGroup} is the shell of one section. All of it
 * runs on one event loop of its own, so that no client waits for it.
 */
@NullMarked
package io.aplomb.balancer.routing.peers;

import org.jspecify.annotations.NullMarked;
