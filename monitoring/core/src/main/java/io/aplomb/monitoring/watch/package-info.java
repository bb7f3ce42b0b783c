/**
 * Looks after services: when each is asked, what its answers mean, who is told. {@link
 * io.aplomb.monitoring.watch.Monitoring} is the whole of it, for one thread; it does nothing
 * itself, but says what is to be done.
 *
 * <p>Source of the rules: mon(8) of version 1.3.6.
 */
@NullMarked
package io.aplomb.monitoring.watch;

import org.jspecify.annotations.NullMarked;
