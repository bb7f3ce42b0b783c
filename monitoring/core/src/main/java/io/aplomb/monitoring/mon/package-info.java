/**
 * The language of Mon: mon.cf, version 1.3.6, whole. {@link io.aplomb.monitoring.mon.MonFile} reads
 * it.
 */
@NullMarked
package io.aplomb.monitoring.mon;

import org.jspecify.annotations.NullMarked;
