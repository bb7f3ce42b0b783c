package io.aplomb.cluster.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that repeated scheduling converges to a stable state.
 *
 * <p>There are exceptions, and Pacemaker 2.1.5 mostly behaved identically, step by step, when given
 * such states. The allowed exceptions are listed here; docs/internals/scheduler.md gives the
 * reasons.
 */
class ConvergenceTest {
    private static final Seeds SEEDS = Seeds.of(1000);

    /** The number of scheduler runs after which the cluster must be stable. */
    private static final int ROUNDS = 3;

    /** Healthy clusters whose graph has a cycle, as it does in crm_simulate. */
    private static final Set<Integer> WITH_CYCLES = Set.of(640);

    /** The number of clusters with failures whose transition may remain incomplete. */
    private static final int STUCK_LIMIT = SEEDS.count() / 40;

    private static List<Run> healthy = List.of();
    private static List<Run> withFailures = List.of();

    /**
     * The result of several scheduler runs on one cluster.
     *
     * @param firstComplete whether the first transition completed
     * @param complete whether all transitions completed
     * @param rounds the number of transitions
     * @param stable whether the last decision is empty
     * @param unexcused a step of the last decision that a stable state should not have
     * @param steps the steps of the last transition
     * @param cib the final state
     */
    private record Run(
            int seed,
            String xml,
            boolean firstComplete,
            boolean complete,
            int rounds,
            boolean stable,
            @Nullable String unexcused,
            String steps,
            Element cib) {}

    @BeforeAll
    static void runAllClusters() {
        healthy = runAll(RandomCluster::healthy);
        withFailures = runAll(RandomCluster::withFailures);
    }

    @AfterAll
    static void releaseMemory() {
        healthy = List.of();
        withFailures = List.of();
    }

    private static List<Run> runAll(LongFunction<String> clusters) {
        List<Run> runs = new ArrayList<>();
        SEEDS.forEach(seed -> runs.add(runToStableState(seed, clusters.apply(seed))));
        return runs;
    }

    private static Run runToStableState(int seed, String xml) {
        Element cib = RandomCluster.read(xml);
        boolean firstComplete = true;
        boolean complete = true;
        Decision decision = Scheduler.decide(cib, RandomCluster.NOW);
        String steps = "";
        int rounds = 0;
        for (; rounds < ROUNDS && !decision.isEmpty(); rounds++) {
            Decision.Outcome outcome = decision.simulate(List.of());
            firstComplete &= rounds > 0 || outcome.complete();
            complete &= outcome.complete();
            steps = outcome.text();
            cib = outcome.cib();
            decision = Scheduler.decide(cib, RandomCluster.NOW);
        }
        boolean stable = decision.isEmpty();
        return new Run(
                seed,
                xml,
                firstComplete,
                complete,
                rounds,
                stable,
                stable ? null : unexcused(decision),
                steps,
                cib);
    }

    private static List<Integer> stuck(List<Run> runs) {
        return runs.stream().filter(run -> !run.firstComplete()).map(Run::seed).toList();
    }

    @Test
    void graphs_ofHealthyClusters_complete() {
        assertThat(stuck(healthy)).isSubsetOf(WITH_CYCLES);
    }

    @Test
    void graphs_ofClustersWithFailures_almostAllComplete() {
        if (Seeds.isRepresentative()) {
            assertThat(stuck(withFailures)).hasSizeLessThanOrEqualTo(STUCK_LIMIT);
        }
    }

    @Test
    void healthyClusters_converge() {
        assertConverged(healthy);
    }

    @Test
    void clustersWithFailures_converge() {
        assertConverged(withFailures);
    }

    private static void assertConverged(List<Run> runs) {
        for (Run run : runs) {
            if (run.complete()) {
                Seeds.run(
                        run.seed(),
                        _ ->
                                assertThat(run.unexcused())
                                        .as("%s%n%s", run.xml(), run.steps())
                                        .isNull());
            }
        }
    }

    /**
     * Returns a step that a stable state should not have. Tolerated are clone instances that swap
     * nodes forever and the steps that wait for them; failure clearing, which the simulation does
     * not perform, so that failed monitors are cancelled or rescheduled repeatedly; and
     * pseudo-actions around blocked actions.
     */
    private static @Nullable String unexcused(Decision decision) {
        boolean clonesMove = false;
        boolean hasFailures = !decision.cluster().failures.isEmpty();
        for (Graph.Synapse synapse : decision.graph().synapses()) {
            Resource resource = synapse.action().resource;
            clonesMove |= resource != null && resource.cloneSet() != null;
        }
        for (Graph.Synapse synapse : decision.graph().synapses()) {
            Action step = synapse.action();
            boolean tolerated =
                    step.pseudo
                            || clonesMove
                            || step.is(Task.CLEAR_FAILURES)
                            || step.is(Task.CANCEL)
                            || (hasFailures && step.is(Task.MONITOR) && step.intervalMs > 0);
            if (!tolerated) {
                return step.toString();
            }
        }
        return null;
    }

    @Test
    void mostClusters_areStableAfterOneDecision() {
        if (Seeds.isRepresentative()) {
            // The share varies more in a small sample.
            int percent = Seeds.isComplete() ? 96 : 90;
            assertThat(healthy.stream().filter(run -> run.stable() && run.rounds() <= 1).count())
                    .isGreaterThan(SEEDS.count() * percent / 100);
        }
    }

    @Test
    void idleClusters_stayIdle_afterRoundTripAndOneDay() {
        List<Run> idle = healthy.stream().filter(Run::stable).toList();
        for (Run run : idle) {
            Seeds.run(run.seed(), _ -> assertStaysIdle(run));
        }
        if (Seeds.isRepresentative()) {
            assertThat(idle.size()).isGreaterThan(SEEDS.count() * 9 / 10);
        }
    }

    private static void assertStaysIdle(Run run) {
        String written = CibWriter.write(run.cib());
        Element again = CibReader.read(written, "written", new Diagnostics()).orElseThrow();
        Decision later = Scheduler.decide(again, RandomCluster.NOW.plusDays(1));
        assertThat(later.simulate(List.of()).text()).as("%s", run.xml()).isEmpty();
    }
}
