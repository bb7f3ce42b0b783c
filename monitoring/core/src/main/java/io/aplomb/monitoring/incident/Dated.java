package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;

/**
 * An event on the one axis of time that all machines share.
 *
 * @param ns since 1970
 */
record Dated(long ns, Event event) {}
