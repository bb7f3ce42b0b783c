/**
 * Runtime state of a configuration: proxies and servers with their counters, queues and balancers.
 *
 * <p>A reload builds a new {@link io.aplomb.balancer.state.RunningProxies}, which takes over
 * counters, health and tables by name. Requests in flight finish on the instance with which they
 * started.
 */
@NullMarked
package io.aplomb.balancer.state;

import org.jspecify.annotations.NullMarked;
