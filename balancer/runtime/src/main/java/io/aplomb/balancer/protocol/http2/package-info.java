/**
 * HTTP/2 (RFC 9113) to clients and servers. Each stream is given the form of one HTTP/1.1 exchange,
 * which the rest of the program knows how to deal with. Netty's codec decodes frames and HPACK;
 * stream states and flow control are kept here.
 *
 * <pre>
 *  socket --> FrameReader --> Multiplexer --> FramedStream <--> StreamChannel <--> a handler of h1
 *  socket <-- FrameWriter <-----------------------+
 * </pre>
 *
 * <p>All that belongs to a connection is confined to its event loop.
 */
@NullMarked
package io.aplomb.balancer.protocol.http2;

import org.jspecify.annotations.NullMarked;
