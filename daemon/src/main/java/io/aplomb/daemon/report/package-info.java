/** The {@code aplomb report} command, which collects the logs and state of all machines. */
@NullMarked
package io.aplomb.daemon.report;

import org.jspecify.annotations.NullMarked;
