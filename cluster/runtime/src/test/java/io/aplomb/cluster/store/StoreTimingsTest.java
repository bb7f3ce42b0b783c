package io.aplomb.cluster.store;

import static io.aplomb.cluster.store.StoreCluster.failure;
import static io.aplomb.cluster.store.StoreCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that the shipped timers tolerate bad links, and that failover does not wait for them. */
@Isolated("the stores of all tests have the same IDs, which Ratis registers for the whole JVM")
class StoreTimingsTest {
    /** Timers that never expire during a test, so that every election must be an early one. */
    private static final StoreTimings WITHOUT_TIMERS =
            new StoreTimings(
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(6),
                    Duration.ofSeconds(50),
                    StoreTimings.STANDARD.electionStagger());

    private static final byte[] COMMAND = {'a', '=', '1'};

    @TempDir Path root;

    @Test
    @SlowTest
    void silentLeader_isReplacedWithoutTimers_evenIfTheFirstCandidateIsBehind() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3, WITHOUT_TIMERS)) {
            StoreNode leader = cluster.leader();
            StoreNode behind = cluster.others(leader).getFirst();
            StoreNode ahead = cluster.others(leader).getLast();
            get(behind.submit("warm=1"));
            cluster.relay(leader, behind).silence();
            get(ahead.submit("kept=1"));

            cluster.partition(List.of(leader));
            CompletableFuture<String> waiting = behind.submit("waiting=1");
            long startNs = System.nanoTime();
            cluster.reportDead(leader);
            get(waiting);

            System.out.printf("suspicion to commit: %d ms%n", elapsed(startNs).toMillis());
            assertThat(ahead.leads()).isTrue();
            assertThat(ahead.machine().all()).containsKeys("kept", "waiting");
        }
    }

    @Test
    @SlowTest
    void silentLeader_isReplacedWithoutTimers_evenIfOnlyTheWitnessIsUpToDate() throws Exception {
        try (StoreCluster cluster = new StoreCluster(root, null, WITHOUT_TIMERS)) {
            StoreNode one = cluster.add("n1", "a", Member.ORDINARY);
            StoreNode other = cluster.add("n2", "a", Member.ORDINARY);
            cluster.bootstrap(List.of(one, other, cluster.add("w", "a", Member.WITNESS)));
            StoreNode leader = cluster.leader(List.of(one, other));
            StoreNode behind = leader == one ? other : one;
            get(behind.submit("warm=1"));
            cluster.relay(leader, behind).silence();
            get(leader.submit("kept=1"));

            cluster.partition(List.of(leader));
            long startNs = System.nanoTime();
            cluster.reportDead(leader);
            get(behind.submit("after=1"));

            System.out.printf("suspicion to commit: %d ms%n", elapsed(startNs).toMillis());
            get(behind.store().barrier());
            assertThat(behind.machine().all()).containsKeys("kept", "after");
            cluster.await("the witness to yield", behind::leads);
        }
    }

    @Test
    @SlowTest
    void leaderThatResigns_isReplacedByTheServerThatItCouldNotReach() throws Exception {
        try (StoreCluster cluster = new StoreCluster(root, null, StoreCluster.STEADY)) {
            StoreNode one = cluster.add("n1", "a", Member.ORDINARY);
            StoreNode other = cluster.add("n2", "a", Member.ORDINARY);
            cluster.bootstrap(List.of(one, other, cluster.add("w", "a", Member.WITNESS)));
            StoreNode leader = cluster.leader(List.of(one, other));
            StoreNode behind = leader == one ? other : one;
            get(behind.submit("warm=1"));
            cluster.relay(leader, behind).silence();
            cluster.relay(behind, leader).silence();
            get(leader.submit("kept=1"));

            leader.store().resign(Duration.ofMinutes(5));
            cluster.reportDead(leader);

            cluster.await("the successor", behind::leads);
            get(behind.store().barrier());
            assertThat(behind.machine().all()).containsKey("kept");
        }
    }

    @Test
    @SlowTest
    void suspicionByAMinority_leavesTheLeaderInPlace() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3, WITHOUT_TIMERS)) {
            StoreNode leader = cluster.leader();
            StoreNode suspicious = cluster.others(leader).getFirst();
            get(leader.submit("a=1"));
            cluster.settle();
            cluster.await(
                    "the last heartbeat",
                    () -> leader.store().status().peers().stream().allMatch(it -> it.lag() == 0));
            long term = leader.store().status().term();

            cluster.relay(leader, suspicious).silence();
            suspicious.store().onPeerDead(leader.name());
            cluster.await("the suspicion", () -> suspicious.store().status().leader().isEmpty());

            assertThat(failure(suspicious.store().submit(COMMAND, Duration.ofMillis(500))))
                    .isPresent();
            assertThat(cluster.nodes()).allMatch(node -> node.store().status().term() == term);
            assertThat(leader.leads()).isTrue();
        }
    }

    @Test
    @SlowTest
    void leaderWithoutAMajority_stepsDown_evenWhileItIsWrittenTo() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            get(leader.submit("a=1"));

            cluster.partition(List.of(leader));
            Polling.await(
                    "the leader steps down",
                    0,
                    () -> {
                        assertThat(failure(leader.store().submit(COMMAND, Duration.ofMillis(100))))
                                .isPresent();
                        return !leader.leads();
                    },
                    cluster::state);
        }
    }

    @Test
    @SlowTest
    void leaderOfTwo_stepsDownWithoutTimers_whenTheOtherIsReportedDead() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 2, WITHOUT_TIMERS)) {
            StoreNode leader = cluster.leader();
            StoreNode other = cluster.others(leader).getFirst();

            get(other.submit("a=1"));
            cluster.partition(List.of(other));
            cluster.reportDead(other);

            cluster.await("no leader", () -> leader.store().status().leader().isEmpty());
        }
    }

    @Test
    @SlowTest
    void followerThatIsSlowerThanTheMajority_appliesWithoutARegularHeartbeat() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3, WITHOUT_TIMERS)) {
            StoreNode leader = cluster.leader();
            StoreNode slow = cluster.others(leader).getFirst();
            cluster.relay(leader, slow).impair(Duration.ofMillis(60), 0);

            for (int i = 0; i < 3; i++) {
                String value = Integer.toString(i);
                get(leader.submit("a=" + value));
                cluster.await("the entry", () -> value.equals(slow.machine().get("a")));
            }
        }
    }

    /**
     * A transfer is a single election, which a busy computer can fail. The test therefore repeats
     * it, and needs the timers. These alone would never replace a leader that works.
     */
    @Test
    @SlowTest
    void leaderThatHandsOver_hasASuccessorBeforeItCloses() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            get(leader.submit("a=1"));

            Polling.await(
                    "another node leads",
                    () -> {
                        leader.store().handOverLeadership();
                        return cluster.others(leader).stream().anyMatch(StoreNode::leads);
                    },
                    cluster::state);
            leader.close();

            get(cluster.others(leader).getFirst().submit("a=2"));
        }
    }

    /** A system test, because a busy computer adds to the delays that the timers must outlast. */
    @Test
    @SystemTest
    void slowAndLossyLinks_keepTheLeaderAndCommit() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            StoreNode follower = cluster.others(leader).getFirst();
            get(follower.submit("warm=1"));
            long term = leader.store().status().term();

            cluster.impair(Duration.ofMillis(200), 0.05);
            for (int i = 0; i < Integer.getInteger("aplomb.lossyCommits", 6); i++) {
                get(follower.submit("a=" + i));
            }

            assertThat(leader.leads()).isTrue();
            assertThat(leader.store().status().term()).isEqualTo(term);
        }
    }

    /** A system test, because it asserts a limit on real time. */
    @Test
    @SystemTest
    void blackoutOfTwoSeconds_isFollowedByACommitWithinTheDeadline() throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode follower = cluster.others(cluster.leader()).getFirst();
            get(follower.submit("warm=1"));

            cluster.blackOut();
            assertThat(failure(follower.store().submit(COMMAND, Duration.ofSeconds(2))))
                    .isPresent();
            cluster.heal();
            long startNs = System.nanoTime();
            get(follower.store().submit(COMMAND, StoreTimings.STANDARD.deadline()));

            System.out.printf("end of blackout to commit: %d ms%n", elapsed(startNs).toMillis());
        }
    }

    private static Duration elapsed(long startNs) {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }
}
