/**
 * Parsers for the values in HAProxy's language: times, sizes and addresses. Each is a pure function
 * of one token.
 */
@NullMarked
package io.aplomb.balancer.haproxy.value;

import org.jspecify.annotations.NullMarked;
