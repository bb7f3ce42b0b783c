/**
 * Monitors that need nothing installed. Each has the name, the options and the form of answer of
 * the script that comes with Mon, so that a mon.cf says the same with and without it.
 */
@NullMarked
package io.aplomb.monitoring.probe;

import org.jspecify.annotations.NullMarked;
