/** The {@code aplomb availability} command, with text and JSON reports. */
@NullMarked
package io.aplomb.monitoring.report;

import org.jspecify.annotations.NullMarked;
