package io.aplomb.cluster.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.path.SimulatedPaths.Fault;
import io.aplomb.cluster.path.SimulatedPaths.Link;
import io.aplomb.testkit.Seeds;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Faults that last, from seeds. */
final class PathSimulationTest {
    private static final Seeds SEEDS = Seeds.startingAt(1, 10);
    private static final List<String> THREE = List.of("a", "b", "w");
    private static final List<String> FIVE = List.of("a", "b", "c", "d", "w");
    private static final List<Fault> FAULTS =
            List.of(Fault.CUT, Fault.LOSS, Fault.LARGE, Fault.PORT);

    @Test
    void separatedServers_whicheverLeads_replicaIsExcluded() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    cluster.between("a", "b", Fault.CUT);
                    cluster.faults.remove(
                            pick(
                                    random,
                                    List.of(
                                            new Link("a", "b"),
                                            new Link("b", "a"),
                                            new Link("", ""))));
                    cluster.run(3_500);
                    assertThat(cluster.excluded()).containsExactly("b");
                    assertThat(cluster.serves()).isTrue();
                    assertUnchanged(cluster, 30_000);
                });
    }

    @Test
    void separatedServers_instanceAtThePrimaryFails_replicaTakesOver() {
        forSeeds(
                THREE,
                (cluster, _) -> {
                    cluster.impaired.add("a");
                    cluster.between("a", "b", Fault.CUT);
                    cluster.run(3_500);
                    assertThat(cluster.primary).isEqualTo("b");
                    assertThat(cluster.serves()).isTrue();
                });
    }

    @Test
    void faultyInterface_thatNodeIsExcludedAndReturnsAfterTheRepair() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    String node = pick(random, THREE);
                    cluster.around(node, pick(random, List.of(Fault.LOSS, Fault.LARGE)));
                    cluster.run(7_000);
                    assertThat(cluster.excluded()).containsExactly(node);
                    assertThat(cluster.serves()).isTrue();
                    assertUnchanged(cluster, 20_000);
                    cluster.faults.clear();
                    cluster.run(16_000);
                    assertThat(cluster.excluded()).isEmpty();
                    assertThat(cluster.online).containsAll(THREE);
                });
    }

    @Test
    void flappingLink_thatNodeIsExcludedUntilItEnds() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    String node = pick(random, THREE);
                    for (int flaps = 1; flaps <= 20; flaps++) {
                        cluster.around(node, Fault.CUT);
                        cluster.run(1_700);
                        cluster.faults.clear();
                        cluster.run(1_000);
                        if (flaps < 3) {
                            assertThat(cluster.changes).isZero();
                        } else if (flaps > 3) {
                            assertThat(cluster.excluded()).containsExactly(node);
                        }
                    }
                    cluster.run(20_000);
                    assertThat(cluster.excluded()).isEmpty();
                    assertThat(cluster.serves()).isTrue();
                });
    }

    @Test
    void blockedPort_smallerSideIsExcluded() {
        forSeeds(
                FIVE,
                (cluster, random) -> {
                    boolean fromAll = random.nextBoolean();
                    cluster.around(fromAll ? "a" : "c", Fault.PORT);
                    cluster.run(7_000);
                    assertThat(cluster.excluded()).containsExactly(fromAll ? "a" : "c");
                    assertThat(cluster.serves()).isTrue();
                });
    }

    @Test
    void onlyCompleteCopy_isNeverExcluded() {
        forSeeds(
                THREE,
                (cluster, _) -> {
                    cluster.replicates = false;
                    cluster.synchronous = false;
                    cluster.around("a", Fault.LOSS);
                    for (int i = 0; i < 100; i++) {
                        cluster.run(100);
                        assertThat(cluster.online).contains("a");
                    }
                });
    }

    @Test
    void excludedPrimary_duringTheElection_doesNotDisplaceItsSuccessor() {
        forSeeds(
                FIVE,
                (cluster, _) -> {
                    cluster.promotes = false;
                    cluster.leader = "b";
                    cluster.between("a", "b", Fault.CUT);
                    cluster.online.remove("a");
                    assertStaysOnline(cluster, "b", 10_000);
                    assertThat(cluster.excluded()).containsExactly("a");
                });
    }

    @Test
    void primaryWithAReadOnlyDisk_cutFromItsReplica_replicaTakesOver() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    cluster.promotes = false;
                    cluster.faults.put(new Link("b", "a"), Fault.CUT);
                    cluster.run(random.nextInt(2_000));
                    cluster.withoutStore.add("a");
                    assertStaysOnline(cluster, "b", 5_000);
                    cluster.promotes = true;
                    assertStaysOnline(cluster, "b", 70_000);
                    assertThat(cluster.serves()).isTrue();
                });
    }

    @Test
    void onlyCompleteCopy_cannotJoin_displacesNoOtherNode() {
        forSeeds(
                FIVE,
                (cluster, random) -> {
                    cluster.promotes = false;
                    cluster.impaired.add("a");
                    cluster.between("a", "b", Fault.CUT);
                    cluster.run(5_000);
                    pick(random, List.of(cluster.withoutStore, cluster.withoutDaemon)).add("a");
                    cluster.run(3_000);
                    cluster.synchronous = false;
                    assertStaysOnline(cluster, "b", 5_000);

                    cluster.withoutStore.clear();
                    cluster.withoutDaemon.clear();
                    cluster.run(5_000);
                    assertThat(cluster.excluded()).containsExactly("b");
                    assertThat(cluster.serves()).isTrue();
                });
    }

    private static void assertStaysOnline(SimulatedPaths cluster, String node, long durationMs) {
        for (long passedMs = 0; passedMs < durationMs; passedMs += 100) {
            cluster.run(100);
            assertThat(cluster.online).contains(node);
        }
    }

    @Test
    void toleratedFaultsAndOverload_excludeNobody() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    for (int i = 0; i < 6; i++) {
                        cluster.overflow = random.nextDouble();
                        switch (random.nextInt(3)) {
                            case 0 -> cluster.paused.add(pick(random, THREE));
                            case 1 -> cluster.around(pick(random, THREE), pick(random, FAULTS));
                            default ->
                                    cluster.between(
                                            "a",
                                            pick(random, List.of("b", "w")),
                                            pick(random, FAULTS));
                        }
                        cluster.run(2_000);
                        cluster.paused.clear();
                        cluster.faults.clear();
                        cluster.run(5_000);
                        THREE.forEach(node -> cluster.around(node, new Fault(0.02, false, false)));
                        cluster.run(5_000);
                        cluster.faults.clear();
                        cluster.run(1_000 + random.nextInt(1_000));
                    }
                    assertThat(cluster.changes).isZero();
                });
    }

    @Test
    void lostNode_returnsPathByPath_isNotExcluded() {
        forSeeds(
                THREE,
                (cluster, random) -> {
                    String node = pick(random, THREE);
                    cluster.around(node, Fault.CUT);
                    cluster.run(3_000 + random.nextInt(10_000));
                    for (String peer : THREE) {
                        cluster.between(node, peer, Fault.NONE);
                        cluster.run(3_000);
                    }
                    assertThat(cluster.changes).isZero();
                });
    }

    @Test
    void recurringFault_returnTakesLonger() {
        SimulatedPaths cluster = started(new Random(1), THREE);
        for (int i = 0; i < 20; i++) {
            cluster.between("a", "b", Fault.CUT);
            cluster.run(5_000);
            cluster.faults.clear();
            cluster.run(30_000);
        }
        assertThat(cluster.excluded()).containsExactly("b");
        assertThat(cluster.changes).isLessThanOrEqualTo(6);
    }

    @Test
    void faultyLeader_keepsServingWhileTheOtherDaemonIsAbsent() {
        SimulatedPaths cluster = new SimulatedPaths(new Random(1), "a", THREE);
        cluster.run(11_000);
        cluster.withoutDaemon.add("b");
        cluster.around("a", Fault.LOSS);
        for (int i = 0; i < 150; i++) {
            cluster.run(100);
            assertThat(cluster.online).contains("a");
        }
    }

    @Test
    void serverWithAFaultTowardsTheWitness_returnsInItsPlace() {
        SimulatedPaths cluster = started(new Random(1), THREE);
        cluster.around("b", Fault.LOSS);
        cluster.run(10_000);
        assertThat(cluster.excluded()).containsExactly("b");

        cluster.between("a", "b", Fault.NONE);
        cluster.run(20_000);

        assertThat(cluster.excluded()).containsExactly("w");
        assertUnchanged(cluster, 30_000);
    }

    @Test
    void exemptNode_returnsAtOnceAndIsNotJudged() {
        SimulatedPaths cluster = started(new Random(1), THREE);
        cluster.between("a", "b", Fault.LARGE);
        cluster.run(10_000);
        assertThat(cluster.excluded()).containsExactly("b");
        cluster.exempt.add("b");
        cluster.run(1_000);
        assertThat(cluster.excluded()).isEmpty();
        assertUnchanged(cluster, 30_000);
    }

    @Test
    void pathThatNeverCarriedLargeProbes_isNotFaulty() {
        SimulatedPaths cluster = new SimulatedPaths(new Random(1), "a", THREE);
        cluster.around("b", Fault.LARGE);
        assertUnchanged(cluster, 60_000);
    }

    @Test
    void changingFaults_threeNodes_serveWheneverSomeSetCould() {
        forSeeds(THREE, PathSimulationTest::changeFaults);
    }

    @Test
    void changingFaults_fiveNodes_serveWheneverSomeSetCould() {
        forSeeds(FIVE, PathSimulationTest::changeFaults);
    }

    private static void changeFaults(SimulatedPaths cluster, Random random) {
        for (int round = 0; round < 3; round++) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                changeFault(cluster, random);
                cluster.run(random.nextInt(4_000));
            }
            cluster.run(25_000);
            if (cluster.couldServe()) {
                assertThat(cluster.serves()).as("serves").isTrue();
            }
        }
        cluster.faults.clear();
        cluster.paused.clear();
        cluster.run(90_000);
        assertThat(cluster.excluded()).isEmpty();
        assertThat(cluster.online).containsAll(cluster.names);
    }

    private static void changeFault(SimulatedPaths cluster, Random random) {
        String one = pick(random, cluster.names);
        String other =
                pick(random, cluster.names.stream().filter(name -> !name.equals(one)).toList());
        switch (random.nextInt(7)) {
            case 0, 1 -> cluster.faults.put(new Link(one, other), pick(random, FAULTS));
            case 2 -> cluster.between(one, other, pick(random, FAULTS));
            case 3 -> cluster.around(one, pick(random, FAULTS));
            case 4 -> cluster.paused.add(one);
            default -> {
                cluster.faults
                        .keySet()
                        .removeIf(link -> link.from().equals(one) || link.to().equals(one));
                cluster.paused.clear();
            }
        }
    }

    private static void assertUnchanged(SimulatedPaths cluster, long durationMs) {
        int before = cluster.changes;
        cluster.run(durationMs);
        assertThat(cluster.changes).as("changes of %s", cluster).isEqualTo(before);
    }

    private static void forSeeds(List<String> names, BiConsumer<SimulatedPaths, Random> scenario) {

        SEEDS.forEach(seed -> {
            // The first numbers from consecutive seeds would be nearly equal.
            Random random = new Random(new SplittableRandom(seed).nextLong());
            SimulatedPaths cluster = started(random, names);
            try {
                scenario.accept(cluster, random);
            } catch (AssertionError failure) {
                throw new AssertionError(cluster + ": " + failure.getMessage(), failure);
            }
        });
    }

    private static SimulatedPaths started(Random random, List<String> names) {
        SimulatedPaths cluster = new SimulatedPaths(random, pick(random, List.of("a", "b")), names);
        cluster.run(11_000 + random.nextInt(1_000));
        return cluster;
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
