package io.aplomb.cluster.node;

import static io.aplomb.cluster.node.NodeCluster.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how real nodes replace members, add them, and recover from the loss of the majority. */
@SlowTest
class NodeMembershipTest {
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
    void lostMajority_isRecoveredFrom_andAReturningNodeRegainsItsVote() throws Exception {
        List<ClusterNode> nodes = cluster.started(3);
        ClusterState before = cluster.currentState(nodes.getFirst());
        cluster.set(nodes.getFirst(), before, Map.of("stonith-enabled", "false"));
        for (ClusterNode node : nodes.reversed()) {
            // Without a majority the stop may not be graceful, as in a cluster that has fallen
            // apart.
            node.stop(Duration.ofSeconds(2));
        }
        LiveNodeFactory machines = new LiveNodeFactory(NodeCluster.SETTINGS);
        Path state = directory.resolve("node1");
        List<Member> members = before.membership().members();
        assertThatThrownBy(() -> machines.recover(state, before.membership()))
                .hasMessageContaining("3 of 3 voters are a majority");

        List<Member> left = List.of(members.getFirst());
        machines.recover(state, with(before.membership(), left));
        ClusterNode alone = cluster.start("node1");
        cluster.await(alone, now -> now.membership().generation() > 1);
        cluster.await(alone, now -> now.isUp("node1"));
        assertThat(alone.state().property("stonith-enabled")).isEqualTo("false");
        assertThat(alone.state().membership().members())
                .extracting(Member::name)
                .containsExactly("node1");
        cluster.stop(alone);
    }

    @Test
    void survivor_ofARecovery_reinitializesAutomatically() throws Exception {
        List<ClusterNode> nodes = cluster.started(4);
        ClusterState before = cluster.currentState(nodes.getFirst());
        for (ClusterNode node : nodes.reversed()) {
            node.stop(Duration.ofSeconds(2));
        }
        LiveNodeFactory machines = new LiveNodeFactory(NodeCluster.SETTINGS);
        List<Member> left = before.membership().members().subList(0, 2);
        machines.recover(directory.resolve("node1"), with(before.membership(), left));
        ClusterNode first = cluster.start("node1");
        cluster.await(first, now -> now.membership().generation() > 1 && now.isUp("node1"));
        ClusterNode second = cluster.start("node2");

        cluster.await(first, now -> now.membership().voters() == 2 && now.isUp("node2"));
        cluster.await(second, now -> now.membership().voters() == 2 && now.isUp("node2"));
        cluster.stop(second);
    }

    @Test
    void wipedNode_replacesItsFormerSelf_onlyAfterTheSessionHasEnded() throws Exception {
        List<ClusterNode> nodes = cluster.started(3);
        ClusterNode first = nodes.getFirst();
        cluster.await(first, now -> nodes.stream().allMatch(node -> now.isUp(node.self())));
        Membership before = first.state().membership();
        Member old = before.members().getLast();
        UUID id = UUID.randomUUID();
        Member wiped =
                new Member(
                        "node3",
                        3,
                        id + "/1",
                        old.kind(),
                        old.addresses(),
                        old.linkPort(),
                        old.storePort());
        Membership after =
                with(before, List.of(before.members().get(0), before.members().get(1), wiped));
        cluster.enrol("wiped", new NodeSubject("test", "node3", id), after);

        assertThat(SessionEnd.await(first, "node3", Duration.ZERO).orElseThrow().reason())
                .contains("aplomb cluster stop node3");
        CompletableFuture<Reply> change = first.changeMembership(before, after);
        cluster.set(first, first.state(), Map.of("stonith-enabled", "false"));
        assertThat(cluster.currentState(first).membership()).isEqualTo(before);
        cluster.stop(nodes.getLast());
        long rejoinedMs = System.currentTimeMillis();
        ClusterNode rejoined = cluster.start("wiped");

        assertThat(cluster.get(change)).isInstanceOf(Reply.Accepted.class);
        cluster.await(rejoined, now -> now.isUp("node3") && now.membership().equals(after));
        assertThat(rejoined.view().events()).allMatch(event -> event.atMs() >= rejoinedMs);
        cluster.stop(nodes.get(1));
        assertThat(cluster.currentState(first).isUp("node3")).as("the new node votes").isTrue();
    }

    @Test
    void member_thatWasOnlyCommitted_isAddedToTheStoreByTheLeader() throws Exception {
        List<ClusterNode> nodes = cluster.started(2);
        ClusterNode first = nodes.getFirst();
        cluster.await(first, now -> now.isUp("node1") && now.isUp("node2"));
        Membership before = first.state().membership();
        UUID id = UUID.randomUUID();
        List<Member> members = new ArrayList<>(before.members());
        members.add(
                new Member(
                        "node3",
                        3,
                        id + "/1",
                        Member.Kind.WITNESS,
                        List.of("127.0.0.1"),
                        Ports.free(),
                        Ports.free()));
        Membership after = with(before, members);
        cluster.enrol("node3", new NodeSubject("test", "node3", id), after);
        ClusterNode witness = cluster.start("node3");

        // A repeated request is refused if the first one was committed after its deadline.
        cluster.request(() -> first.submit(new Command.ChangeMembership(before, after)));
        assertThat(cluster.currentState(first).membership()).isEqualTo(after);

        cluster.await(witness, now -> now.isUp("node3"));
    }
}
