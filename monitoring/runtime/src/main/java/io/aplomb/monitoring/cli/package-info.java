/**
 * {@code aplomb mon}: the command line of Mon, and this machine's watched services at their desk.
 */
@NullMarked
package io.aplomb.monitoring.cli;

import org.jspecify.annotations.NullMarked;
