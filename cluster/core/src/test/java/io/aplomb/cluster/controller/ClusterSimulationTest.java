package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.SimulatedCluster.Shape;
import io.aplomb.cluster.model.TimingProfile;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SlowTest;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the real controllers and lease protocol of whole clusters under random faults on a virtual
 * clock. Every seed checks that faults within the timing profile start, stop and fence nothing, and
 * that no fault at all makes a resource run twice or keeps the cluster from coming to rest.
 */
@Execution(ExecutionMode.CONCURRENT)
class ClusterSimulationTest {

    private static final int FIRST_SEED = 1_000;
    private static final int TOLERABLE_FAULTS = 3;
    private static final int OTHER_FAULTS = 12;

    static IntStream seeds() {
        return Seeds.startingAt(FIRST_SEED, 300).stream();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void cluster_underRandomFaults_harmsNothingHealthy_andRunsNothingTwice(int seed) {
        Seeds.run(seed, _ -> run(seed, shape(new Random(seed * 0x9E3779B97F4A7C15L))));
    }

    @Test
    @SlowTest
    void cluster_of32Nodes_harmsNothingHealthy_andRunsNothingTwice() {
        Seeds.startingAt(FIRST_SEED, 1).forEach(seed -> run(seed, Shape.of(32)));
    }

    private static Shape shape(Random random) {
        int nodes = 2 + random.nextInt(5);
        TimingProfile timing =
                switch (random.nextInt(8)) {
                    case 0 -> TimingProfile.RELAXED;
                    case 1, 2 -> TimingProfile.FAST;
                    default -> TimingProfile.DEFAULT;
                };
        return Shape.of(nodes)
                .withWitness(nodes > 2 && random.nextInt(3) == 0)
                .withDevice(random.nextInt(3) == 0)
                .with(timing);
    }

    private static void run(long seed, Shape shape) {
        SimulatedCluster cluster = SimulatedCluster.started(seed, shape);
        cluster.log(shape.toString());
        SimulatedFaults faults = new SimulatedFaults(cluster, shape);
        cluster.assertRouted();
        RouteTable routes = cluster.state().routes();
        for (int i = 0; i < TOLERABLE_FAULTS; i++) {
            faults.tolerable();
            cluster.assertUndisturbed();
            assertThat(cluster.state().routes()).as(cluster::tail).isEqualTo(routes);
        }
        cluster.setUnreliable(true);
        for (int i = 0; i < OTHER_FAULTS; i++) {
            faults.any();
        }
        cluster.await(
                "all nodes are back, and maintenance has ended",
                120_000,
                () -> {
                    // Again and again, because a shutdown or a fencing may still be in progress.
                    cluster.repair();
                    if ("true".equals(cluster.state().property("maintenance-mode"))) {
                        cluster.setProperty("maintenance-mode", "false");
                    }
                    return cluster.isAtRest();
                });
        cluster.assertRouted();
    }
}
