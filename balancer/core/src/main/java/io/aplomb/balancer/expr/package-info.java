/**
 * HAProxy's expression engine: samples, fetches, converters, pattern matching, ACLs and log-format
 * strings. Performs no I/O.
 */
@NullMarked
package io.aplomb.balancer.expr;

import org.jspecify.annotations.NullMarked;
