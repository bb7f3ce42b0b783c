package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests of the timer that keeps running during suspend. */
class BootTimerTest {
    private static final long FUTURE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    @Test
    void nowNs_advances_andIsNotBehindMonotonicClock() throws Exception {
        long first = BootTimer.nowNs();
        long monotonic = System.nanoTime();
        long second = BootTimer.nowNs();
        assertThat(second).isGreaterThanOrEqualTo(first);
        // The monotonic clock stops during suspend, so it is never ahead of the boot clock.
        assertThat(monotonic).isPositive().isLessThanOrEqualTo(second);
    }

    @Test
    void set_futureDeadline_expiresOnTime() throws Exception {
        try (BootTimer timer = BootTimer.open();
                Poller poller = Poller.open()) {
            assertThat(poller.await(List.of(timer.fd()), 0)).isEmpty();
            long atNs = BootTimer.nowNs() + FUTURE_NS;
            timer.set(atNs);
            assertThat(poller.await(List.of(timer.fd()), -1)).containsExactly(timer.fd());
            assertThat(BootTimer.nowNs()).isGreaterThanOrEqualTo(atNs);
            timer.acknowledge();
            assertThat(poller.await(List.of(timer.fd()), 0)).isEmpty();
        }
    }

    @Test
    void set_pastOrMaxDeadline_expiresImmediatelyOrNever() throws Exception {
        try (BootTimer timer = BootTimer.open();
                Poller poller = Poller.open()) {
            timer.set(Long.MIN_VALUE);
            assertThat(poller.await(List.of(timer.fd()), -1)).containsExactly(timer.fd());
            timer.acknowledge();
            timer.set(0);
            timer.set(Long.MAX_VALUE);
            assertThat(poller.await(List.of(timer.fd()), FUTURE_NS)).isEmpty();
        }
    }
}
