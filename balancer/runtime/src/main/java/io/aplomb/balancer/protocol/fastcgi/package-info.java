/**
 * FastCGI to servers (specification 1.0; RFC 3875 for what its parameters and answers mean). The
 * exchange that forwards a request writes a {@link
 * io.aplomb.balancer.protocol.fastcgi.FastCgiRequest} where other servers get the head of one, then
 * the body as its client framed it; it reads the octets of an HTTP/1.1 response.
 *
 * <p>A connection carries one request at a time. All but {@link
 * io.aplomb.balancer.protocol.fastcgi.FastCgiHandler} is without channels, clocks and threads; the
 * health checks use it too.
 */
@NullMarked
package io.aplomb.balancer.protocol.fastcgi;

import org.jspecify.annotations.NullMarked;
