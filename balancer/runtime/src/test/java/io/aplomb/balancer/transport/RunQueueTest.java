package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.LoopTuning;
import io.aplomb.balancer.model.LoopTuning.Profiling;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the ordering, batching and timing of one loop's events, with a fake clock. */
class RunQueueTest {
    private final StringBuilder done = new StringBuilder();
    private long nowNs;
    private final RunQueue queue = new RunQueue(() -> done.append('|'), () -> nowNs);

    private void round(int events, long eachNs) {
        for (int i = 0; i < events; i++) {
            int descriptor = i;
            queue.add(
                    descriptor,
                    () -> {
                        done.append(descriptor);
                        nowNs += eachNs;
                    });
        }
        queue.run();
    }

    @Test
    void run_withNiceValues_sendsTheUrgentBeforeTheOthersRun() {
        queue.assign(0, RunQueue.Kind.CLIENT_IO, new Task(5));
        queue.assign(3, RunQueue.Kind.SERVER_IO, new Task(-5));
        round(4, 0);
        assertThat(done).hasToString("3|12|0");
    }

    @Test
    void run_withADepth_sendsAfterEachBatch() {
        queue.configure(new LoopTuning(false, 0, 2, false, false, Profiling.OFF, 100, 100, true));
        round(5, 0);
        assertThat(done).hasToString("01|23|4");
    }

    @Test
    void run_withLowLatency_putsLongTransfersBehindNewConnectionsAndRequests() {
        queue.configure(new LoopTuning(false, 0, 0, true, false, Profiling.OFF, 100, 100, true));
        assertThat(queue.isActive()).isTrue();
        queue.assign(0, RunQueue.Kind.SERVER_IO, new Task(-5));
        IntStream.range(0, Task.BULK_EVENTS).forEach(_ -> round(2, 0));
        queue.assign(2, RunQueue.Kind.CLIENT_IO, new Task(0));
        round(3, 0);
        assertThat(done).hasToString("0|1".repeat(Task.BULK_EVENTS) + "12|0");
    }

    @Test
    void run_profiled_chargesWorkAndWaiting() {
        Task third = new Task(0);
        queue.assign(2, RunQueue.Kind.CLIENT_IO, third);
        queue.profile(Profiling.ON);
        round(3, 10);
        round(3, 100);
        assertThat(List.of(third.calls(), third.cpuNs(), third.latencyNs()))
                .containsExactly(2L, 110L, 220L);
        assertThat(queue.profile().totals())
                .contains(new RunQueue.Total(RunQueue.Kind.OTHER_IO, 4, 220, 110));
    }

    @Test
    void profile_auto_measuresWhileRoundsAreSlow() {
        queue.profile(Profiling.AUTO);
        round(1, 5_000_000);
        assertThat(queue.profile().measuring()).isFalse();
        IntStream.range(0, 1_024).forEach(_ -> round(1, 2_000_000));
        assertThat(queue.profile().measuring()).isTrue();
        IntStream.range(0, 1_024).forEach(_ -> round(1, 1_000));
        assertThat(queue.profile().measuring()).isFalse();
    }
}
