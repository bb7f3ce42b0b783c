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
 * Decisions lead to a state in which nothing is left to do.
 *
 * <p>There are exceptions. Where states of a kind were given to Pacemaker 2.1.5 it mostly did the
 * same, step by step. What they may be is said here; docs/scheduler.md has the reasons.
 */
class RestTest {
    private static final int CLUSTERS = 1000;

    /** Decisions after which there has to be rest. */
    private static final int ROUNDS = 3;

    /** Calm clusters whose graph has a circle, as crm_simulate's has. */
    private static final Set<Long> CIRCLES = Set.of(640L);

    /** How many clusters full of faults may have a graph that is not gone to its end. */
    private static final int STUCK_LIMIT = CLUSTERS / 40;

    /** A state after so many decisions, the last of which is not empty unless there is rest. */
    private record End(Element cib, @Nullable Decision last, String steps, boolean complete) {}

    private static End follow(String xml) {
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
    void graphs_ofCalmClusters_complete() {
        assertThat(stuck(RandomCluster::calm)).isSubsetOf(CIRCLES);
    }

    @Test
    void graphs_ofTroubledClusters_completeButForFew() {
        assertThat(stuck(RandomCluster::troubled)).hasSizeLessThanOrEqualTo(STUCK_LIMIT);
    }

    @Test
    void calmClusters_comeToRest() {
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.calm(seed);
            End end = follow(xml);
            if (end.last() != null && end.complete()) {
                assertThat(unexcused(end.last()))
                        .as("seed %d%n%s%n%s", seed, xml, end.steps())
                        .isNull();
            }
        }
    }

    @Test
    void troubledClusters_comeToRest() {
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.troubled(seed);
            End end = follow(xml);
            if (end.last() != null && end.complete()) {
                assertThat(unexcused(end.last()))
                        .as("seed %d%n%s%n%s", seed, xml, end.steps())
                        .isNull();
            }
        }
    }

    /**
     * A step that a state of rest would not have. Excused are: instances of clones that change
     * places for ever, and whatever waits for them; the forgetting of failures, which a simulation
     * does not do, so that monitors that failed are cancelled or sent again and again; pseudo
     * actions around what is blocked.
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
            boolean excused =
                    step.pseudo
                            || clonesMove
                            || step.is(Task.CLEAR_FAILURES)
                            || step.is(Task.CANCEL)
                            || (hasFailures && step.is(Task.MONITOR) && step.intervalMs > 0);
            if (!excused) {
                return step.toString();
            }
        }
        return null;
    }

    @Test
    void mostClusters_areAtRestAfterOneDecision() {
        int resting = 0;
        for (long seed = 0; seed < CLUSTERS; seed++) {
            Element cib = RandomCluster.read(RandomCluster.calm(seed));
            Element after = Scheduler.decide(cib, RandomCluster.NOW).simulate(List.of()).cib();
            resting += Scheduler.decide(after, RandomCluster.NOW).isEmpty() ? 1 : 0;
        }
        assertThat(resting).isGreaterThan(CLUSTERS * 96 / 100);
    }

    @Test
    void idleClusters_stayIdle_writtenReadAndADayLater() {
        int idle = 0;
        for (long seed = 0; seed < CLUSTERS; seed++) {
            String xml = RandomCluster.calm(seed);
            End end = follow(xml);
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
