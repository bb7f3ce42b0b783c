/**
 * Runs the rules of a proxy on a stream (manual 4.1, "Processing order").
 *
 * <p>{@link io.aplomb.balancer.routing.rules.RequestPhases} and {@link
 * io.aplomb.balancer.routing.rules.ResponsePhases} are what the data path calls; they return a
 * {@link io.aplomb.balancer.routing.rules.Verdict} that says what to do next. Nothing here waits,
 * writes to a socket or starts a timer.
 */
@NullMarked
package io.aplomb.balancer.routing.rules;

import org.jspecify.annotations.NullMarked;
