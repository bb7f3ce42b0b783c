/**
 * Health checks. Each checked server has a virtual thread that executes its script with blocking
 * I/O. The {@code health} package interprets the results.
 */
@NullMarked
package io.aplomb.balancer.upstream.check;

import org.jspecify.annotations.NullMarked;
