/**
 * Check scheduling, result evaluation and alert decisions, following mon(8) version 1.3.6. The
 * entry point is {@link io.aplomb.monitoring.watch.Monitoring}, which is not thread-safe and
 * returns effects instead of performing I/O.
 */
@NullMarked
package io.aplomb.monitoring.watch;

import org.jspecify.annotations.NullMarked;
