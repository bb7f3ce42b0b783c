package io.aplomb.balancer.upstream.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.ServerCheck.FailureLimit;
import org.junit.jupiter.api.Test;

class LiveFailuresTest {

    private final LiveFailures failures = new LiveFailures(new FailureLimit(2, 10_000));

    @Test
    void failed_asOftenAsTheLimitSays_rests() {
        failures.failed(1_000);
        assertThat(failures.resting(1_000)).isFalse();

        failures.failed(2_000);

        assertThat(failures.resting(12_000)).isTrue();
        assertThat(failures.resting(failures.restsUntilMs())).isFalse();
    }

    @Test
    void chosen_afterTheRest_isTheOnlyTrial() {
        failures.failed(1_000);
        failures.failed(1_000);

        failures.chosen(12_000);

        assertThat(failures.resting(12_000)).isTrue();
        failures.succeeded();
        assertThat(failures.resting(12_000)).isFalse();
    }

    @Test
    void succeeded_shortlyAfterAFailure_doesNotForgiveIt() {
        failures.failed(1_000);
        failures.chosen(1_500);
        failures.succeeded();

        failures.failed(2_000);

        assertThat(failures.resting(2_000)).isTrue();
    }
}
