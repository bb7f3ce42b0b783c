/** Timeline events of the load balancer: server state changes and failed or retried requests. */
@NullMarked
package io.aplomb.balancer.observability.events;

import org.jspecify.annotations.NullMarked;
