package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.store.Members;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipRepairTest {
    private static final long DELAY_NS = MembershipRepair.DELAY.toNanos();
    private static final Member OLD = member("old", "a", Member.Kind.VOTER);
    private static final Member NEW = member("new", "b/1", Member.Kind.WITNESS);
    private static final Membership BOTH = membership(1, OLD, NEW);

    private static Member member(String name, String identity, Member.Kind kind) {
        return new Member(name, name.charAt(0), identity, kind, List.of("127.0.0.1"), 1, 2);
    }

    private static Membership membership(long generation, Member... members) {
        return new Membership("test", "id", generation, List.of(members));
    }

    private static Members stored(Member... members) {
        return MembershipConversions.store(membership(1, members));
    }

    private static Optional<Member> dueAfterTheDelay(Membership membership, Members stored) {
        MembershipRepair repair = new MembershipRepair();
        assertThat(repair.due(membership, stored, _ -> true, 0)).isEmpty();
        assertThat(repair.due(membership, stored, _ -> true, DELAY_NS - 1)).isEmpty();
        return repair.due(membership, stored, _ -> true, DELAY_NS);
    }

    @Test
    void member_thatTheStoreLacks_orThatLacksItsVote_isDueAfterTheDelay() {
        assertThat(dueAfterTheDelay(BOTH, stored(OLD))).contains(NEW);
        assertThat(dueAfterTheDelay(BOTH, stored(OLD, NEW.withKind(Member.Kind.LISTENER))))
                .contains(NEW);
        assertThat(dueAfterTheDelay(BOTH, stored(OLD, NEW))).isEmpty();
    }

    @Test
    void member_ofAnEarlierGeneration_orWithAPredecessorInTheStore_isNotDue() {
        assertThat(dueAfterTheDelay(NodeRejoins.alone(BOTH, "old", 2), stored(OLD))).isEmpty();
        assertThat(dueAfterTheDelay(BOTH, stored(OLD, member("new", "c", Member.Kind.VOTER))))
                .isEmpty();
    }

    @Test
    void absence_restartsTheDelay() {
        MembershipRepair repair = new MembershipRepair();

        assertThat(repair.due(BOTH, stored(OLD), _ -> true, 0)).isEmpty();
        assertThat(repair.due(BOTH, stored(OLD), _ -> false, DELAY_NS)).isEmpty();
        assertThat(repair.due(BOTH, stored(OLD), _ -> false, 3 * DELAY_NS)).isEmpty();
        assertThat(repair.due(BOTH, stored(OLD), _ -> true, 4 * DELAY_NS)).isEmpty();
        assertThat(repair.due(BOTH, stored(OLD), _ -> true, 5 * DELAY_NS)).contains(NEW);
    }
}
