package io.aplomb.cluster.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that repeated scheduling converges to a stable state.
 *
 * <p>There are exceptions, and Pacemaker 2.1.5 mostly behaved identically, step by step, when given
 * such states. The allowed exceptions are listed here; docs/internals/scheduler.md gives the
 * reasons.
 */
class ConvergenceTest {
    private static final int CLUSTERS = 1000;

    /** The number of scheduler runs after which the cluster must be stable. */
    private static final int ROUNDS = 3;

    /** Healthy clusters whose graph has a cycle, as it does in crm_simulate. */
    private static final Set<Long> WITH_CYCLES = Set.of(640L);

    /** The number of clusters with failures whose transition may remain incomplete. */
    private static final int STUCK_LIMIT = CLUSTERS / 40;

    /**
     * The state after several scheduler runs. The last decision is empty only if the state is
     * stable.
     */
    private record End(Element cib, @Nullable Decision last, String steps, boolean complete) {}

    private static End runToStableState(String xml) {
        Element cib = RandomCluster.read(xml);
        boolean complete = true;
        Decision decision = Scheduler.decide(cib, RandomCluster.NOW);
        String steps = "";
        for (int round = 0; round < ROUNDS && !decision.isEmpty(); round++) {
            Decision.Outcome outcome = decision.simulate(List.of());
            complete &= outcome.complete();
            steps = outcome.text();
            cib = outcome.cib();
            decision = Scheduler.decide(cib, RandomCluster.NOW);
        }
        return new End(cib, decision.isEmpty() ? null : decision, steps, complete);
    }

    private static Set<Long> stuck(LongFunction<String> clusters) {
        Set<Long> stuck = new TreeSet<>();
        for (long seed = 0; seed < CLUSTERS; seed++) {
            Element cib = RandomCluster.read(clusters.apply(seed));
            Decision decision = Scheduler.decide(cib, RandomCluster.NOW);
            if (!decision.simulate(List.of()).complete()) {
                stuck.add(seed);
            }
        }
        return stuck;
    }

    @Test
    void graphs_ofHealthyClusters_complete() {
        assertThat(stuck(RandomCluster::healthy)).isSubsetOf(WITH_CYCLES);
    }

    @Test
    void graphs_ofClustersWithFailures_almostAllComplete() {
        assertThat(stuck(RandomCluster::withFailures)).hasSizeLessThanOrEqualTo(STUCK_LIMIT);
    }

    @Test
    void healthyClusters_converge() {
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.healthy(seed);
            End end = runToStableState(xml);
            if (end.last() != null && end.complete()) {
                assertThat(unexcused(end.last()))
                        .as("seed %d%n%s%n%s", seed, xml, end.steps())
                        .isNull();
            }
        }
    }

    @Test
    void clustersWithFailures_converge() {
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.withFailures(seed);
            End end = runToStableState(xml);
            if (end.last() != null && end.complete()) {
                assertThat(unexcused(end.last()))
                        .as("seed %d%n%s%n%s", seed, xml, end.steps())
                        .isNull();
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
        int stable = 0;
        for (long seed = 0; seed < CLUSTERS; seed++) {
            Element cib = RandomCluster.read(RandomCluster.healthy(seed));
            Element after = Scheduler.decide(cib, RandomCluster.NOW).simulate(List.of()).cib();
            stable += Scheduler.decide(after, RandomCluster.NOW).isEmpty() ? 1 : 0;
        }
        assertThat(stable).isGreaterThan(CLUSTERS * 96 / 100);
    }

    @Test
    void idleClusters_stayIdle_afterRoundTripAndOneDay() {
        int idle = 0;
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.healthy(seed);
            End end = runToStableState(xml);
            if (end.last() == null) {
                idle++;
                String written = CibWriter.write(end.cib());
                Element again = CibReader.read(written, "written", new Diagnostics()).orElseThrow();
                Decision later = Scheduler.decide(again, RandomCluster.NOW.plusDays(1));
                assertThat(later.simulate(List.of()).text()).as("seed %d%n%s", seed, xml).isEmpty();
            }
        }
        assertThat(idle).isGreaterThan(CLUSTERS * 9 / 10);
    }
}
