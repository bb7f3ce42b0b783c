/**
 * Live traces of streams and checks, switched by the runtime socket (management guide 9.3 "trace").
 */
@NullMarked
package io.aplomb.balancer.observability.trace;

import org.jspecify.annotations.NullMarked;
