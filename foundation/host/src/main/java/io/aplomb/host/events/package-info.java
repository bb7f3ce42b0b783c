/** The event journal: files in which each process records events for the timeline. */
@NullMarked
package io.aplomb.host.events;

import org.jspecify.annotations.NullMarked;
