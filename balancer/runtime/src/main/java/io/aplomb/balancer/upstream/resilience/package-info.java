/**
 * Policies for failing servers and slow clients. They perform no I/O; the caller supplies results
 * and monotonic times.
 */
@NullMarked
package io.aplomb.balancer.upstream.resilience;

import org.jspecify.annotations.NullMarked;
