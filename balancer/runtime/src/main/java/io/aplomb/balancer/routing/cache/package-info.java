/** Responses kept in memory: a bounded store, and the policy of {@code cache} sections on it. */
@NullMarked
package io.aplomb.balancer.routing.cache;

import org.jspecify.annotations.NullMarked;
