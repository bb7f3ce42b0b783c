/**
 * Load-balancing algorithms without I/O: the owner supplies the candidates and requests selections.
 *
 * <p>Not thread-safe: each instance has one owner, which calls it under its own lock. The time and
 * the random generator are passed in through {@link Selection}.
 */
@NullMarked
package io.aplomb.balancer.upstream.balance;

import org.jspecify.annotations.NullMarked;
