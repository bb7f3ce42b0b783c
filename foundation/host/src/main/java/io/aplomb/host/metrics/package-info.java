/** Output of metrics in the Prometheus text format. */
@NullMarked
package io.aplomb.host.metrics;

import org.jspecify.annotations.NullMarked;
