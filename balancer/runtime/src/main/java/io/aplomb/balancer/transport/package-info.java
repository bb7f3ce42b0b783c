/**
 * Sockets and event loops: transports, listeners and timers.
 *
 * <p>The loops share nothing: a connection stays on the loop that accepted it, and the server
 * connections that it uses belong to the same loop.
 */
@NullMarked
package io.aplomb.balancer.transport;

import org.jspecify.annotations.NullMarked;
