/** In-memory response cache: a bounded store and the policy of the {@code cache} sections. */
@NullMarked
package io.aplomb.balancer.routing.cache;

import org.jspecify.annotations.NullMarked;
