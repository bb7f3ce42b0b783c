/** Destinations and formats of Aplomb's own log: readable text or JSON. */
@NullMarked
package io.aplomb.host.logging;

import org.jspecify.annotations.NullMarked;
