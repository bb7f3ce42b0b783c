/**
 * Availability history ({@link io.aplomb.monitoring.availability.Ledger}) and the metrics derived
 * from it. Performs no I/O.
 */
@NullMarked
package io.aplomb.monitoring.availability;

import org.jspecify.annotations.NullMarked;
