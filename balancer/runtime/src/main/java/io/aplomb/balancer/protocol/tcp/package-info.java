/**
 * TCP mode, which relays sessions byte for byte. A {@link
 * io.aplomb.balancer.protocol.tcp.TcpSession} handles the client connection and owns the server
 * connection.
 */
@NullMarked
package io.aplomb.balancer.protocol.tcp;

import org.jspecify.annotations.NullMarked;
