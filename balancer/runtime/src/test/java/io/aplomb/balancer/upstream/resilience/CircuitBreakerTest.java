package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Resilience;
import java.util.List;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
    private final CircuitBreaker breaker =
            new CircuitBreaker(new Resilience.Breaker(50, 4, 1_000, 500, 2));

    private boolean fails(long nowMs) {
        return breaker.failed(breaker.admit(nowMs), nowMs);
    }

    private void open() {
        assertThat(List.of(fails(0), fails(0), fails(0), fails(0)))
                .containsExactly(false, false, false, true);
    }

    @Test
    void circuit_atItsShareOfFailures_opens() {
        for (int i = 0; i < 3; i++) {
            breaker.succeeded(breaker.admit(0), 0);
        }
        assertThat(List.of(fails(0), fails(0), fails(0))).containsExactly(false, false, true);
        assertThat(breaker.admit(499)).isEqualTo(CircuitBreaker.NO_PERMIT);
    }

    @Test
    void failures_olderThanTheWindow_areForgotten() {
        for (long nowMs = -5_000; nowMs < 5_000; nowMs += 400) {
            assertThat(fails(nowMs)).isFalse();
        }
    }

    @Test
    void probes_allSucceeding_closeIt() {
        open();
        long first = breaker.admit(500);
        long second = breaker.admit(500);
        assertThat(breaker.admit(500)).isEqualTo(CircuitBreaker.NO_PERMIT);
        assertThat(breaker.succeeded(first, 500)).isFalse();
        assertThat(breaker.succeeded(second, 500)).isTrue();
        assertThat(fails(500)).isFalse();
    }

    @Test
    void probe_failing_opensItAgain() {
        open();
        assertThat(fails(500)).isTrue();
        assertThat(breaker.admit(999)).isEqualTo(CircuitBreaker.NO_PERMIT);
    }

    @Test
    void probe_abandoned_freesItsSlot() {
        open();
        breaker.abandoned(breaker.admit(500));
        breaker.abandoned(breaker.admit(500));
        assertThat(breaker.admit(500)).isNotEqualTo(CircuitBreaker.NO_PERMIT);
    }

    @Test
    void result_ofAnOldRequest_doesNotCountAsAProbe() {
        long old = breaker.admit(0);
        open();
        breaker.succeeded(breaker.admit(500), 500);
        assertThat(breaker.succeeded(old, 500)).isFalse();
        assertThat(breaker.failed(old, 500)).isFalse();
    }
}
