/**
 * The {@code aplomb mon} and {@code aplomb moncmd} commands, and the control socket interface of
 * the monitoring.
 */
@NullMarked
package io.aplomb.monitoring.cli;

import org.jspecify.annotations.NullMarked;
