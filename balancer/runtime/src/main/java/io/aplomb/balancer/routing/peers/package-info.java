/**
 * Stick table replication through version 2.1 of HAProxy's {@code peers} protocol ({@code
 * doc/peers-v2.0.txt}).
 *
 * <p>{@link io.aplomb.balancer.routing.peers.PeerSession} implements the message exchange on one
 * connection and {@link io.aplomb.balancer.routing.peers.Contact} the connection timers, both
 * without I/O. {@link io.aplomb.balancer.routing.peers.PeerGroup} performs the I/O for one section.
 * Everything runs on a dedicated event loop, so it never delays clients.
 */
@NullMarked
package io.aplomb.balancer.routing.peers;

import org.jspecify.annotations.NullMarked;
