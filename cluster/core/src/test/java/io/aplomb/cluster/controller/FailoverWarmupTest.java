package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that the warm-up runs the whole failover path. */
class FailoverWarmupTest {
    @Test
    void warmup_takesOverResource_andMonitorsIt() {
        assertThat(FailoverWarmup.run())
                .extracting(order -> order.operation() + ' ' + order.intervalMs())
                .endsWith("start 0", "monitor 10000");
    }
}
