package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.schedule.ClusterStatus;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests membership changes, including concurrent ones. */
class MembershipTest {
    private static final Membership THREE = of("n1", "n2", "n3");

    private static Membership of(String... names) {
        List<Member> members = new ArrayList<>();
        for (String name : names) {
            int number = Integer.parseInt(name.substring(1));
            members.add(
                    new Member(name, number, name, Member.Kind.VOTER, List.of("10.0.0.1"), 1, 2));
        }
        return new Membership("c", "id", 1, members);
    }

    private static StateMachine.Applied change(
            ClusterState state, Membership known, Membership wanted) {
        return StateMachine.apply(state, new Command.ChangeMembership(known, wanted), 0);
    }

    @Test
    void members_withInvalidAddresses_areRefused() {
        ClusterState state = ClusterState.initial(THREE);
        for (List<String> addresses :
                List.of(
                        List.of("n4.example"),
                        List.of("10.0.0.4", "10.0.0.4"),
                        List.<String>of())) {
            Member wrong = new Member("n4", 4, "n4", Member.Kind.VOTER, addresses, 1, 2);
            Membership wanted = new Membership("c", "id", 1, List.of(wrong));
            assertThat(change(state, THREE, wanted).reply()).isInstanceOf(Reply.Refused.class);
        }
    }

    @Test
    void addedMember_isNotFencedBeforeItStarts_unlikeAnUnseenInitialOne() {
        ClusterState state = ClusterState.initial(THREE);

        ClusterState four = change(state, THREE, of("n1", "n2", "n3", "n4")).state();

        assertThat(ClusterStatus.of(four.cib(), Instant.EPOCH.atOffset(ZoneOffset.UTC)).machines())
                .filteredOn(ClusterStatus.NodeStatus::unclean)
                .extracting(ClusterStatus.NodeStatus::name)
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void removedMember_isDeparted_untilAddedAgain() {
        ClusterState state = ClusterState.initial(THREE);
        ClusterState two = change(state, THREE, of("n1", "n2")).state();

        assertThat(StateCodec.decode(StateCodec.encode(two)).departed()).containsExactly("n3");
        assertThat(change(two, of("n1", "n2"), THREE).state().departed()).isEmpty();
    }

    /** Covers a node that joins or restarts after the membership has changed. */
    @Test
    void logReplay_givesSameState_regardlessOfInitialMembership() {
        Membership two = of("n1", "n2");
        List<Command> log =
                List.of(
                        new Command.BecomeLeader("n1", 1, two),
                        new Command.NodeUp("n1", "process", Map.of(), 0),
                        new Command.ChangeMembership(two, THREE),
                        new Command.SetTicket("t", "granted", "true"),
                        new Command.BecomeLeader("n2", 2));

        assertThat(replayed(THREE, log)).isEqualTo(replayed(two, log));
    }

    private static ClusterState replayed(Membership known, List<Command> log) {
        ClusterState state = ClusterState.initial(known);
        for (Command command : log) {
            StateMachine.Applied applied = StateMachine.apply(state, command);
            assertThat(applied.reply()).isInstanceOf(Reply.Accepted.class);
            state = applied.state();
        }
        return state;
    }

    @Test
    void concurrentChanges_secondIsRefused_andNoMemberIsLost() {
        ClusterState state = ClusterState.initial(THREE);
        StateMachine.Applied first = change(state, THREE, of("n1", "n2", "n3", "n4"));
        assertThat(first.reply()).isInstanceOf(Reply.Accepted.class);

        StateMachine.Applied second = change(first.state(), THREE, of("n1", "n2", "n3", "n5"));
        assertThat(second.reply()).isInstanceOf(Reply.Refused.class);
        assertThat(second.state().membership()).isEqualTo(of("n1", "n2", "n3", "n4"));
    }
}
