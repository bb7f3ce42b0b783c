/**
 * Live tracing of streams and checks, controlled through the runtime socket (management guide 9.3,
 * "trace").
 */
@NullMarked
package io.aplomb.balancer.observability.trace;

import org.jspecify.annotations.NullMarked;
