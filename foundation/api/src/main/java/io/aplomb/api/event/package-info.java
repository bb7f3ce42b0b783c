/**
 * Pure functions that merge the events of all layers into one timeline per failover, with its
 * phases and outages.
 */
@NullMarked
package io.aplomb.api.event;

import org.jspecify.annotations.NullMarked;
