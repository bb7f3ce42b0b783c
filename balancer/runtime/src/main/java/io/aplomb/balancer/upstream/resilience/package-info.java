/** Decisions about failing servers and slow clients. Pure: results and monotonic times come in. */
@NullMarked
package io.aplomb.balancer.upstream.resilience;

import org.jspecify.annotations.NullMarked;
