/**
 * Service monitoring modelled on Mon (mon(8)): check scheduling, result evaluation, alerting and
 * availability. Performs no I/O: it takes the time and results, and returns effects.
 */
@NullMarked
package io.aplomb.monitoring;

import org.jspecify.annotations.NullMarked;
