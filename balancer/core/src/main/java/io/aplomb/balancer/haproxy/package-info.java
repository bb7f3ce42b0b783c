/**
 * HAProxy's configuration language: parses text into a syntax tree and checks it against the
 * keyword table.
 */
@NullMarked
package io.aplomb.balancer.haproxy;

import org.jspecify.annotations.NullMarked;
