/**
 * Stick tables (HAProxy manual 11.1 and keyword {@code stick-table}), which map keys to expiring
 * counters. All event loops share them, with one briefly held lock per table. The time comes from a
 * supplier.
 */
@NullMarked
package io.aplomb.balancer.routing.stick;

import org.jspecify.annotations.NullMarked;
