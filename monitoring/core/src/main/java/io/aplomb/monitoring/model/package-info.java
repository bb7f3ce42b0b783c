/**
 * Immutable model of mon.cf: host groups, monitored services, check intervals, dependencies and
 * alert periods.
 */
@NullMarked
package io.aplomb.monitoring.model;

import org.jspecify.annotations.NullMarked;
