/**
 * State of one client connection and its request, which samples read, rules modify and logs report.
 *
 * <p>A {@link io.aplomb.balancer.routing.stream.Stream} belongs to one event loop and is reused
 * across requests. It reaches its environment through the small interfaces of this package, so that
 * rules can be tested without sockets.
 */
@NullMarked
package io.aplomb.balancer.routing.stream;

import org.jspecify.annotations.NullMarked;
