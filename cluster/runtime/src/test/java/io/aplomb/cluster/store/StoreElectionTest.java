package io.aplomb.cluster.store;

import static io.aplomb.cluster.store.StoreCluster.failure;
import static io.aplomb.cluster.store.StoreCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the stores of all tests have the same IDs, which Ratis registers for the whole JVM")
@SlowTest
class StoreElectionTest {
    @Test
    void leaderKilled_survivorsKeepAllAcknowledgedCommands(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            for (int i = 0; i < 3; i++) {
                StoreNode leader = cluster.leader();
                List<StoreNode> survivors = cluster.others(leader);
                for (StoreNode survivor : survivors) {
                    get(survivor.submit("warm=" + i)); // opens the sessions and connections
                }
                get(leader.submit("round=" + i));
                long killed = System.nanoTime();
                cluster.kill(leader);
                cluster.reportDead(leader);
                get(survivors.getFirst().submit("after=" + i));
                System.out.printf(
                        "leader's death to first commit: %d ms%n",
                        (System.nanoTime() - killed) / 1_000_000);
                get(survivors.getLast().store().barrier());
                assertThat(survivors.getLast().machine().all())
                        .containsEntry("round", "" + i)
                        .containsEntry("after", "" + i);
                leader.close();
                cluster.revive(leader);
                leader.open();
                cluster.settle();
            }
        }
    }

    @Test
    void follower_thatLostPowerDuringAHandshake_receivesEntriesAgain(@TempDir Path root)
            throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            StoreNode follower = cluster.others(leader).getFirst();
            Relay relay = cluster.relay(leader, follower);
            cluster.settle();
            relay.halfOpen();
            cluster.await("a half-open connection", relay::hasHalfOpenConnection);
            relay.open();

            get(leader.submit("after=1"));

            cluster.await("the entry", () -> follower.machine().all().containsKey("after"));
        }
    }

    @Test
    void witness_doesNotLeadWhileAnotherCan(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = new StoreCluster(root, null, StoreCluster.STEADY)) {
            StoreNode one = cluster.add("n1", "a", Member.ORDINARY);
            StoreNode other = cluster.add("n2", "a", Member.ORDINARY);
            StoreNode witness = cluster.add("w", "a", Member.WITNESS);
            cluster.bootstrap(List.of(one, other, witness));
            for (int i = 0; i < 2; i++) {
                StoreNode leader = cluster.leader(List.of(one, other));
                get(leader.submit("round=" + i));
                cluster.settle(); // the other voter has every entry that the witness has
                cluster.kill(leader);
                cluster.reportDead(leader);
                StoreNode successor = leader == one ? other : one;
                get(witness.submit("after=" + i));
                assertThat(cluster.leader(List.of(successor))).isSameAs(successor);
                leader.close();
                cluster.revive(leader);
                leader.open();
                cluster.settle();
            }
            assertThat(witness.events()).noneMatch(event -> event.startsWith("leads"));
            MemberId leader = cluster.leader(List.of(one, other)).id();
            assertThat(failure(cluster.leader().store().transferLeadership(witness.id())))
                    .isPresent();
            assertThat(cluster.leader(List.of(one, other)).id()).isEqualTo(leader);
        }
    }

    @Test
    void transfer_toAnother_makesItLead(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            StoreNode successor = cluster.others(leader).getFirst();
            StoreNode third = cluster.others(leader).getLast();
            get(third.store().transferLeadership(successor.id()));
            assertThat(cluster.leader(List.of(successor))).isSameAs(successor);
            cluster.await(
                    "the former leader to know",
                    () -> leader.events().getLast().startsWith("follows " + successor.name()));
            get(leader.submit("a=1"));
        }
    }

    @Test
    void twoVoters_theSurvivorRefusesWrites_andContinuesAloneAfterRebuilding(@TempDir Path root)
            throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 2)) {
            StoreNode dead = cluster.leader();
            StoreNode survivor = cluster.others(dead).getFirst();
            get(survivor.submit("kept=1"));
            long term = dead.store().status().term();
            cluster.kill(dead);
            cluster.reportDead(dead);
            // A message that was already received can make it follow the dead leader once more,
            // and the outcome of a command that is sent to that leader is unknown.
            cluster.await(
                    "the survivor to refuse a command for lack of a leader",
                    () -> refusalOfCommand(survivor) instanceof StoreException.NoLeader);

            survivor.close();
            RegisterMachine machine = new RegisterMachine();
            StoreIdentity next =
                    Store.rebuild(survivor.settings(cluster.routes(survivor)), machine);
            assertThat(next.generation()).isGreaterThan(1);
            assertThat(machine.get("kept")).isEqualTo("1");
            survivor.open();
            get(survivor.submit("alone=1"));
            assertThat(survivor.machine().all())
                    .containsEntry("kept", "1")
                    .containsEntry("alone", "1");
            assertThat(survivor.store().status().term()).isGreaterThan(term);

            dead.close();
            cluster.revive(dead);
            dead.open(); // it returns and learns that it is superseded
            cluster.await(
                    "the returning node to be notified",
                    () -> dead.events().contains("superseded " + next.generation()));
            assertThat(dead.store().newestGeneration()).isEqualTo(next.generation());
            assertThat(refusalOfCommand(dead)).isInstanceOf(StoreException.class);
            dead.close();

            StoreNode again = cluster.add(dead.name(), "b", Member.ORDINARY);
            survivor.close();
            survivor.open(); // now has a route to the new node
            again.join(next.generation());
            get(
                    survivor.store()
                            .setMembers(
                                    new Members(
                                            List.of(survivor.member(), again.member()),
                                            List.of())));
            get(again.submit("together=1"));
            cluster.settle();
            assertThat(again.machine().all()).containsKeys("kept", "alone", "together");
        }
    }

    /** Submits a command that must fail, and returns the reason. */
    private static Throwable refusalOfCommand(StoreNode node) {
        return node.store()
                .submit(new byte[] {'a', '='}, Duration.ofMillis(800))
                .handle((_, failure) -> Optional.ofNullable(failure).map(Throwable::getCause))
                .join()
                .orElseThrow(() -> new AssertionError("committed without a majority"));
    }
}
