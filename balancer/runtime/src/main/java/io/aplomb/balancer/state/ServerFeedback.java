package io.aplomb.balancer.state;

import io.aplomb.balancer.upstream.balance.MovingAverage;
import io.aplomb.balancer.upstream.resilience.OutcomeCounts;
import io.aplomb.balancer.upstream.resilience.OutlierHistory;

/**
 * Measurements of a server from live traffic, preserved across reloads. Thread-safe.
 *
 * @param timeUs response time for {@code balance least-time}
 * @param loadPercent reported load for {@code balance load-header}
 * @param outlier history for {@code option outlier-ejection}
 * @param outcomes the results that count, of the attempts without persistence
 */
public record ServerFeedback(
        MovingAverage timeUs,
        MovingAverage loadPercent,
        OutlierHistory outlier,
        OutcomeCounts outcomes) {
    ServerFeedback() {
        this(new MovingAverage(), new MovingAverage(), new OutlierHistory(), new OutcomeCounts());
    }
}
