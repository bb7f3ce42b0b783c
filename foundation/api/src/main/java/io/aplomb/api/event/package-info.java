/**
 * What happened, and what it cost: events of all layers become one timeline for each failover.
 * Pure.
 */
@NullMarked
package io.aplomb.api.event;

import org.jspecify.annotations.NullMarked;
