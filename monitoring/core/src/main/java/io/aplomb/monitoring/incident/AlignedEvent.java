package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;

/**
 * An event with its time on the axis shared by all machines.
 *
 * @param ns epoch nanoseconds
 */
record AlignedEvent(long ns, Event event) {}
