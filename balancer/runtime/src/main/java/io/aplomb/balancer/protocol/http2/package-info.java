/**
 * HTTP/2 (RFC 9113) for clients and servers. Each stream is translated into one HTTP/1.1 exchange,
 * which the rest of the proxy handles. Netty's codec decodes frames and HPACK; this package
 * implements stream states and flow control.
 *
 * <pre>
 *  socket --> FrameReader --> Multiplexer --> FramedStream <--> StreamChannel <--> an h1 handler
 *  socket <-- FrameWriter <-----------------------+
 * </pre>
 *
 * <p>All state of a connection is confined to its event loop.
 */
@NullMarked
package io.aplomb.balancer.protocol.http2;

import org.jspecify.annotations.NullMarked;
