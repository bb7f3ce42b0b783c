/**
 * Evaluation of a proxy's rules on a stream (manual 4.1, "Processing order").
 *
 * <p>The data path calls {@link io.aplomb.balancer.routing.rules.RequestPhases} and {@link
 * io.aplomb.balancer.routing.rules.ResponsePhases}, which return a {@link
 * io.aplomb.balancer.routing.rules.Verdict} with the next step. Nothing in this package blocks,
 * writes to a socket or starts a timer.
 */
@NullMarked
package io.aplomb.balancer.routing.rules;

import org.jspecify.annotations.NullMarked;
