package io.aplomb.cluster.store;

import static io.aplomb.cluster.store.StoreCluster.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the stores of all tests have the same IDs, which Ratis registers for the whole JVM")
class StoreTest {
    @Test
    void submit_fromAnyNode_isAppliedOnAll(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            for (StoreNode node : cluster.nodes()) {
                assertThat(get(node.submit(node.name() + "=1"))).isEmpty();
                get(node.store().barrier());
                assertThat(node.machine().get(node.name())).isEqualTo("1");
            }
            cluster.settle();
            assertThat(cluster.nodes().getFirst().machine().all()).hasSize(3);
        }
    }

    @Test
    @SlowTest
    void ownCommandsApplied_onAnyNode_waitsForTheLocalStateMachine(@TempDir Path root)
            throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            for (StoreNode node : cluster.nodes()) {
                for (int i = 0; i < 20; i++) {
                    get(node.submit(node.name() + "=" + i));
                    get(node.store().ownCommandsApplied());
                    assertThat(node.machine().get(node.name())).isEqualTo("" + i);
                }
            }
        }
    }

    @Test
    @SlowTest
    void ownCommandsApplied_majorityLostAfterTheCommit_succeeds(@TempDir Path root)
            throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode follower = cluster.others(cluster.leader()).getFirst();
            get(follower.submit("a=1"));
            cluster.settle();
            for (StoreNode other : cluster.others(follower)) {
                other.close();
            }

            assertThat(follower.store().ownCommandsApplied())
                    .succeedsWithin(Duration.ofSeconds(60));
        }
    }

    @Test
    @SlowTest
    void node_restarted_recoversItsState(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode follower = cluster.others(cluster.leader()).getFirst();
            get(follower.submit("a=1"));
            cluster.settle();
            follower.close();
            get(cluster.leader().submit("b=2"));
            follower.open();
            cluster.settle();
            assertThat(follower.machine().all()).containsEntry("a", "1").containsEntry("b", "2");
        }
    }

    @Test
    @SlowTest
    void follower_farBehind_catchesUpBySnapshot(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            StoreNode leader = cluster.leader();
            StoreNode behind = cluster.others(leader).getFirst();
            get(leader.submit("first=1"));
            cluster.settle();
            behind.close();
            countBeyondSnapshot(leader);
            behind.open();
            cluster.settle();
            assertThat(behind.machine().get("count")).isEqualTo("1500");
            assertThat(behind.events()).contains("restored");
            get(behind.submit("count+"));
            cluster.settle();
        }
    }

    /**
     * The entries buffered in transit arrive together with the snapshot that was sent after them.
     */
    @Test
    @SlowTest
    void leader_cutOffBeyondASnapshot_catchesUp(@TempDir Path root) throws Exception {
        try (StoreCluster cluster = StoreCluster.of(root, 3)) {
            for (int round = 1; round <= 3; round++) {
                StoreNode cutOff = cluster.leader();
                cluster.partition(List.of(cutOff));
                countBeyondSnapshot(cluster.leader(cluster.others(cutOff)));

                cluster.heal();
                cluster.settle();

                assertThat(cutOff.machine().get("count")).isEqualTo(String.valueOf(round * 1500));
            }
        }
    }

    /** Increments 1500 times and fills two log segments, which a snapshot then purges. */
    private static void countBeyondSnapshot(StoreNode at) throws Exception {
        List<CompletableFuture<byte[]>> written = new ArrayList<>();
        byte[] filler = ("filler=" + "x".repeat(1500)).getBytes(UTF_8);
        // Only the time between two commits is limited, so that a busy computer can work off the
        // backlog.
        Duration deadline = Duration.ofHours(1);
        for (int i = 0; i < 1500; i++) {
            written.add(at.store().submit("count+".getBytes(UTF_8), deadline));
            written.add(at.store().submit(filler, deadline));
        }
        for (CompletableFuture<byte[]> one : written) {
            get(one);
        }
    }
}
