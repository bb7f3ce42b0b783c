/**
 * Cluster alerts: events, their grouping into incidents, recipients and message formatting.
 * Performs no I/O.
 */
@NullMarked
package io.aplomb.cluster.alert;

import org.jspecify.annotations.NullMarked;
