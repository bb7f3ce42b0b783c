package io.aplomb.daemon.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.join.HostReply;
import io.aplomb.cluster.schedule.StatusReport;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the steps that precede stopping nodes. */
class ClusterShutdownTest {
    private final FakeNode node = new FakeNode();

    @Test
    void stopResources_lastsUntilAllNodesHaveRestarted() {
        assertThat(ClusterShutdown.stopResources(Optional.of(node)))
                .isEqualTo(new HostReply.Output(0, "", ""));
        assertThat(stopsAllResources()).isTrue();

        node.apply(new Command.NodeUp("node1", "restarted", Map.of(), 0));
        assertThat(stopsAllResources()).isTrue();

        node.apply(new Command.NodeUp("node2", "restarted", Map.of(), 0));
        assertThat(stopsAllResources()).isFalse();
    }

    @Test
    void stopResources_endsWhenTheOtherNodesAreLostAndThisOneCancels() {
        ClusterShutdown.stopResources(Optional.of(node));

        node.apply(new Command.NodeDown("node2", 1, false, "silence", 0));
        ClusterShutdown.cancel(node);

        assertThat(stopsAllResources()).isFalse();
    }

    @Test
    void stoppingOneOfTwoVoters_isAllowed() {
        assertThatCode(() -> ClusterShutdown.requireQuorumWithout(members().subList(0, 1), node))
                .doesNotThrowAnyException();
    }

    @Test
    void stoppingTheMajority_isRefused() {
        List<Member> three = new ArrayList<>(members());
        three.add(
                new Member("node3", 3, "id3", Member.Kind.VOTER, List.of("10.0.0.3"), 5405, 5406));
        node.apply(new Command.ChangeMembership(null, new Membership("mycluster", "id", 1, three)));

        assertThatThrownBy(() -> ClusterShutdown.requireQuorumWithout(three.subList(0, 1), node))
                .hasMessageContaining("loss of the quorum");

        node.apply(new Command.NodeUp("node3", "c", Map.of(), 0));
        assertThatCode(() -> ClusterShutdown.requireQuorumWithout(three.subList(0, 1), node))
                .doesNotThrowAnyException();
    }

    private List<Member> members() {
        return node.state().membership().members();
    }

    private boolean stopsAllResources() {
        return StatusReport.of(node.state().cib(), OffsetDateTime.parse("2026-01-01T00:00Z"))
                .settings()
                .stopAllResources();
    }
}
