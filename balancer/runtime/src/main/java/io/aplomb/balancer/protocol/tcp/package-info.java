/**
 * TCP mode: sessions that are relayed octet by octet. A {@link
 * io.aplomb.balancer.protocol.tcp.TcpSession} is the client's end and owns the server's.
 */
@NullMarked
package io.aplomb.balancer.protocol.tcp;

import org.jspecify.annotations.NullMarked;
