package io.aplomb.cluster.node;

import static io.aplomb.cluster.node.NodeCluster.element;
import static io.aplomb.cluster.node.NodeCluster.pair;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how one of two real nodes continues alone, and how the other returns. */
@SlowTest
class TwoNodesTest {
    @TempDir Path directory;
    private NodeCluster cluster;

    @BeforeEach
    void open() {
        cluster = new NodeCluster(directory);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void node_thatCrashedWhileContinuingAlone_continuesAlone() throws Exception {
        List<ClusterNode> nodes = cluster.started(2);
        ClusterNode survivor = nodes.getFirst();
        cluster.await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        Membership both = cluster.currentState(survivor).membership();
        cluster.stop(nodes.getLast());
        cluster.await(survivor, now -> now.membership().generation() > 1 && now.isUp("node1"));
        cluster.stop(survivor);
        // Simulate a crash between the store's new generation and the update of this file.
        new NodeFiles(directory.resolve("node1")).write(both);

        ClusterNode node = cluster.start("node1");

        cluster.await(
                node, now -> now.membership().generation() > 1 && now.membership().voters() == 1);
        cluster.stop(node);
    }

    @Test
    void oneOfTwoNodes_thatStopsAndReturns_keepsItsAttributes() throws Exception {
        List<ClusterNode> nodes = cluster.started(2);
        ClusterNode survivor = nodes.getFirst();
        cluster.await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        Element attributes =
                element(
                        "instance_attributes",
                        Map.of("id", "attributes"),
                        pair("maintenance", "true"));
        Element configuration = cluster.currentState(survivor).configuration();
        Element before =
                configuration
                        .childOrEmpty("nodes")
                        .withChanged(
                                node -> "node2".equals(node.attribute("uname")),
                                attributes,
                                node -> node.withChild(attributes));
        Element changed = configuration.withChanged(each -> each.is("nodes"), before, _ -> before);
        cluster.configure(survivor, changed);
        cluster.stop(nodes.getLast());
        cluster.await(survivor, now -> now.membership().voters() == 1);

        cluster.add(
                new SupervisedNode(
                        directory.resolve("node2"),
                        NodeCluster.SETTINGS,
                        supersededDuringTheFirstStart()));
        cluster.await(survivor, now -> now.membership().voters() == 2 && now.isUp("node2"));

        Element after = cluster.currentState(survivor).configuration().childOrEmpty("nodes");

        assertThat(after.children("node").getLast().children("instance_attributes")).hasSize(1);
    }

    /** Delays the end of the first start until the node has begun to reinitialize. */
    private static SupervisedNode.Starter supersededDuringTheFirstStart() {
        CompletableFuture<Long> begun = new CompletableFuture<>();
        CompletableFuture<Long> ended = new CompletableFuture<>();
        return (state, settings, superseded) -> {
            Consumer<Long> first = begun::complete;
            LiveNode node =
                    LiveNode.start(
                            state, settings, first.andThen(superseded).andThen(ended::complete));
            begun.orTimeout(60, TimeUnit.SECONDS).join();
            // This gives it the time to go wrong. It should not end before this start does.
            ended.completeOnTimeout(0L, 200, TimeUnit.MILLISECONDS).join();
            return node;
        };
    }

    @Test
    void stop_whileTheStoreIsRebuilt_waitsForItAndClosesIt() throws Exception {
        List<ClusterNode> nodes = cluster.started(2);
        ClusterNode survivor = nodes.getFirst();
        cluster.await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        int port = survivor.state().membership().members().getFirst().storePort();
        NodeFiles files = new NodeFiles(directory.resolve("node1"));
        Polling.Probe alone = () -> files.membership().orElseThrow().generation() > 1;
        Thread leaving =
                Thread.ofVirtual().start(() -> nodes.getLast().stop(Duration.ofSeconds(60)));
        Polling.await(
                "the old store closed",
                1,
                () -> Ports.isFree(port) || alone.holds(),
                cluster::report);

        survivor.stop(Duration.ZERO);

        assertThat(alone.holds()).as("the new generation is on the disk").isTrue();
        assertThat(Ports.isFree(port)).as("no store listens").isTrue();
        Polling.join(leaving);
    }
}
