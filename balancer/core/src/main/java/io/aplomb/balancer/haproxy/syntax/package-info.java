/**
 * Syntax of HAProxy's configuration files: lines, tokens, conditional blocks and the resulting
 * tree.
 */
@NullMarked
package io.aplomb.balancer.haproxy.syntax;

import org.jspecify.annotations.NullMarked;
