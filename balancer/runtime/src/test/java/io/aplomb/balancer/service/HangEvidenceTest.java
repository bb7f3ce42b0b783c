package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.transport.LoopProgress;
import io.aplomb.linux.ThreadStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangEvidenceTest {
    private final HangEvidence evidence = new HangEvidence();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "stopped,                  false, 0, T, T,   0,  2200",
        "stopped by a debugger,    false, 0, t, t,   0,  2200",
        "endless loop,             true,  0, R, S, 100,  2300",
        "deadlock,                 true,  0, S, R,   0,  2300",
        "overloaded,               true,  1, R, R, 100,    -1",
        "starved with progress,    true,  1, R, R,   1,    -1",
        "starved loop,             true,  0, R, S,   0, 30000",
        "starved process,          false, 0, R, R,   0, 30000",
        "collecting garbage,       false, 0, S, R,   0, 30000",
        "swapping,                 true,  0, D, S,   0, 30000",
        "lock holder awaits disk,  true,  0, S, D,   0, 30000",
        "probe is delayed,         false, 0, S, S,   0, 30000"
    })
    void process_inALastingCondition_isKilledOnlyAfterItsLimit(
            String condition,
            boolean answers,
            int steps,
            char loop,
            char other,
            long processorPercent,
            long expectedMs) {
        long killedMs = -1;
        for (int sample = 1; sample <= 1_000 && killedMs < 0; sample++) {
            List<LoopProgress> late =
                    answers ? List.of(new LoopProgress(1, sample * steps)) : List.of();
            var threads =
                    Map.of(
                            1,
                            new ThreadStatus(loop, sample * processorPercent),
                            2,
                            new ThreadStatus(other, 0));
            if (evidence.add(100, late, threads).isPresent()) {
                killedMs = sample * 100L;
            }
        }
        assertThat(killedMs).as(condition).isEqualTo(expectedMs);
    }

    @Test
    void pause_ofTheWholeMachine_isNotAHang() {
        assertThat(evidence.add(60_000, List.of(), Map.of(1, new ThreadStatus('T', 0)))).isEmpty();
    }
}
