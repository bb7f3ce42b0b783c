package io.aplomb.balancer.observability.stats;

import java.util.Map;

/** Source of the process-wide metrics of {@code show info}. Thread-safe. */
@FunctionalInterface
public interface ProcessMetrics {

    /** Returns a consistent snapshot. Missing fields are zero. */
    Map<InfoField, String> read();
}
