package io.aplomb.balancer.state;

import io.aplomb.balancer.upstream.balance.MovingAverage;
import io.aplomb.balancer.upstream.resilience.OutlierHistory;

/**
 * What live traffic has shown of a server; a reload hands it on. Any thread.
 *
 * @param timeUs for {@code balance least-time}
 * @param loadPercent for {@code balance load-header}
 * @param outlier for {@code option outlier-ejection}
 */
public record ServerFeedback(
        MovingAverage timeUs, MovingAverage loadPercent, OutlierHistory outlier) {
    ServerFeedback() {
        this(new MovingAverage(), new MovingAverage(), new OutlierHistory());
    }
}
