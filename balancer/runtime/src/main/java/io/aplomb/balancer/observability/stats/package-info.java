/**
 * Proxy statistics: a snapshot of all metrics and its rendering as CSV, typed text, JSON, HTML and
 * Prometheus metrics. This package performs no socket I/O.
 */
@NullMarked
package io.aplomb.balancer.observability.stats;

import org.jspecify.annotations.NullMarked;
