/**
 * What-if simulation: injects events into a CIB, runs the scheduler, simulates the transition and
 * formats the result. Pure: no files, no clock.
 */
@NullMarked
package io.aplomb.cluster.simulate;

import org.jspecify.annotations.NullMarked;
