package io.aplomb.databases.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.model.Position;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlowCommitsTest {
    private final SlowCommits commits = new SlowCommits();
    private long nowMs;

    private void probe(int count, long durationMs) {
        for (int i = 0; i < count; i++) {
            commits.committed(nowMs, nowMs + durationMs);
            nowMs += durationMs + 1_000;
        }
    }

    private String problem(String own) {
        var observed = new Observation.Primary(Position.START, Quorum.NONE, Set.of(), own);
        return ((Observation.Primary) commits.annotated(observed)).problem();
    }

    @Test
    void aLastingDelay_isReportedUntilItHasEnded() {
        probe(5, 1_100);
        assertThat(problem("")).isEqualTo(SlowCommits.PROBLEM);
        assertThat(problem("a table is unlogged"))
                .isEqualTo("a table is unlogged; " + SlowCommits.PROBLEM);

        probe(3, 10);
        probe(1, 1_100);
        probe(3, 10);
        assertThat(problem("")).isEqualTo(SlowCommits.PROBLEM);

        probe(6, 10);
        assertThat(problem("")).isEmpty();
    }

    @Test
    void occasionalPauses_areNotReported() {
        for (int i = 0; i < 10; i++) {
            probe(2, 9_000);
            assertThat(problem("")).isEmpty();
            probe(1, 10);
        }
    }
}
