/** The system clock, and the loops and waits that depend on it. */
@NullMarked
package io.aplomb.host.time;

import org.jspecify.annotations.NullMarked;
