/** Incident analysis: aligns the events of all machines and groups them into timelines. */
@NullMarked
package io.aplomb.monitoring.incident;

import org.jspecify.annotations.NullMarked;
