package io.aplomb.balancer.upstream.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.ServerCheck.FailureLimit;
import org.junit.jupiter.api.Test;

class PassiveHealthCheckTest {

    private final PassiveHealthCheck failures = new PassiveHealthCheck(new FailureLimit(2, 10_000));

    @Test
    void failed_upToTheLimit_suspendsTheServer() {
        failures.failed(1_000);
        assertThat(failures.isSuspended(1_000)).isFalse();

        failures.failed(2_000);

        assertThat(failures.isSuspended(12_000)).isTrue();
        assertThat(failures.isSuspended(failures.suspendedUntilMs())).isFalse();
    }

    @Test
    void chosen_afterTheSuspension_isTheOnlyTrial() {
        failures.failed(1_000);
        failures.failed(1_000);

        failures.chosen(12_000);

        assertThat(failures.isSuspended(12_000)).isTrue();
        failures.succeeded();
        assertThat(failures.isSuspended(12_000)).isFalse();
    }

    @Test
    void succeeded_shortlyAfterAFailure_doesNotResetTheCount() {
        failures.failed(1_000);
        failures.chosen(1_500);
        failures.succeeded();

        failures.failed(2_000);

        assertThat(failures.isSuspended(2_000)).isTrue();
    }
}
