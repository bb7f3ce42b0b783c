/**
 * Parser for the complete mon.cf syntax of Mon 1.3.6. The entry point is {@link
 * io.aplomb.monitoring.mon.MonFile}.
 */
@NullMarked
package io.aplomb.monitoring.mon;

import org.jspecify.annotations.NullMarked;
