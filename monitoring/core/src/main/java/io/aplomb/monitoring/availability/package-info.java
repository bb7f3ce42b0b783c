/**
 * How available services were: what was measured, line by line ({@link
 * io.aplomb.monitoring.availability.Ledger}), and the figures that follow from it. Pure.
 */
@NullMarked
package io.aplomb.monitoring.availability;

import org.jspecify.annotations.NullMarked;
