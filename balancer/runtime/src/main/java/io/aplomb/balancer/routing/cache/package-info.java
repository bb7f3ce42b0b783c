/**
 * The interface between the balancer and the HTTP cache, which is a separate module. The cache
 * takes the place of the server for a client, and uses the balancer to fetch without a client.
 */
@NullMarked
package io.aplomb.balancer.routing.cache;

import org.jspecify.annotations.NullMarked;
