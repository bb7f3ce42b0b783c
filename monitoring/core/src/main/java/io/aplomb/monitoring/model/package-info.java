/**
 * Monitored services as a mon.cf describes them: of what hosts each is asked, how often, on what it
 * depends, and who is told when. Immutable.
 */
@NullMarked
package io.aplomb.monitoring.model;

import org.jspecify.annotations.NullMarked;
