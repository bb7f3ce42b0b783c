/** Recording of events, and the commands that measure and show their impact on the service. */
@NullMarked
package io.aplomb.monitoring.timeline;

import org.jspecify.annotations.NullMarked;
