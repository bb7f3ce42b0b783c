package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Resilience;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryBudgetTest {
    private final RetryBudget budget = new RetryBudget(new Resilience.Budget(20, 3, 1_000));

    private long granted(long nowMs) {
        return IntStream.range(0, 100).filter(_ -> budget.withdraw(nowMs)).count();
    }

    @Test
    void retries_inAWindow_areTheShareOfItsRequestsOrTheMinimum() {
        IntStream.range(0, 50).forEach(_ -> budget.deposit(0));
        assertThat(granted(0)).isEqualTo(10);
        assertThat(granted(999)).isZero();
        assertThat(granted(1_000)).isEqualTo(3);
    }
}
