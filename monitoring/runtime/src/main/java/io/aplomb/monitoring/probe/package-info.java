/**
 * Built-in monitors. Each has the name, options and output format of the corresponding Mon script,
 * so a mon.cf behaves the same with or without that script.
 */
@NullMarked
package io.aplomb.monitoring.probe;

import org.jspecify.annotations.NullMarked;
