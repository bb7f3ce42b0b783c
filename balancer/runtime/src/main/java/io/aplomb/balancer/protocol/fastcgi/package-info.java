/**
 * FastCGI client for backend servers (specification 1.0; RFC 3875 defines the parameters and
 * responses). The forwarding exchange writes a {@link
 * io.aplomb.balancer.protocol.fastcgi.FastCgiRequest} in place of a request head, then the body in
 * the client's framing, and reads an HTTP/1.1 response.
 *
 * <p>Each channel carries one request at a time. The encoding and decoding behind {@link
 * io.aplomb.balancer.protocol.fastcgi.FastCgiHandler} use no channels, clocks or threads, and the
 * health checks share them.
 */
@NullMarked
package io.aplomb.balancer.protocol.fastcgi;

import org.jspecify.annotations.NullMarked;
