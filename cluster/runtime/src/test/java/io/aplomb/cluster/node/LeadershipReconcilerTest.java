package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.Members;
import io.aplomb.cluster.store.StoreStatus;
import io.aplomb.cluster.store.StoreStatus.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the corrections that a controller receives when its view of the leader is wrong. */
class LeadershipReconcilerTest {
    private static StoreStatus store(Role role, long term, @Nullable String leader) {
        return new StoreStatus(
                role,
                term,
                Optional.ofNullable(leader).map(name -> new MemberId(name, "1")),
                1,
                1,
                new Members(List.of(), List.of()),
                List.of());
    }

    @Test
    void leaderThatBelievesItFollows_isCorrectedToLeader() {
        assertThat(LeadershipReconciler.correction(store(Role.LEADER, 7, "a"), "a", -1))
                .contains(new Input.Leads(7));
    }

    @Test
    void leaderWithAnOlderTerm_getsTheNewTerm() {
        assertThat(LeadershipReconciler.correction(store(Role.LEADER, 7, "a"), "a", 6))
                .contains(new Input.Leads(7));
    }

    @Test
    void formerLeader_learnsItsSuccessor() {
        assertThat(LeadershipReconciler.correction(store(Role.FOLLOWER, 8, "b"), "a", 7))
                .contains(new Input.Follows("b", 8));
    }

    @Test
    void lostLeader_isCorrectedToNoLeader() {
        assertThat(LeadershipReconciler.correction(store(Role.CANDIDATE, 8, null), "b", -1))
                .contains(new Input.Follows(null, 8));
    }

    @Test
    void electedLeaderThatIsNotReady_countsAsNoLeader() {
        assertThat(LeadershipReconciler.correction(store(Role.LEADER_NOT_READY, 8, "a"), "b", -1))
                .contains(new Input.Follows(null, 8));
    }

    @Test
    void correctView_needsNoCorrection() {
        assertThat(LeadershipReconciler.correction(store(Role.FOLLOWER, 8, "b"), "b", -1))
                .isEmpty();
        assertThat(LeadershipReconciler.correction(store(Role.LEADER, 8, "a"), "a", 8)).isEmpty();
        assertThat(LeadershipReconciler.correction(store(Role.CANDIDATE, 8, null), null, -1))
                .isEmpty();
    }
}
