/**
 * HTTP/1.1 proxying: client and server connections, the pool of idle server connections, and the
 * forwarding of exchanges.
 *
 * <p>Each object is confined to one event loop. A {@link
 * io.aplomb.balancer.protocol.http1.ClientConnection} parses requests in sequence and passes each
 * to an {@link io.aplomb.balancer.protocol.http1.Exchange}, which borrows a {@link
 * io.aplomb.balancer.protocol.http1.ServerConnection} for it.
 */
@NullMarked
package io.aplomb.balancer.protocol.http1;

import org.jspecify.annotations.NullMarked;
