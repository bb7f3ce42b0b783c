package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.route.Route;
import io.aplomb.base.RefusedException;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Member.State;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.model.Voters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests single decisions of a set with the primary {@code a} and the voters {@code b} and {@code
 * c}.
 */
class TransitionsTest {
    private final Map<String, Long> sessions = new HashMap<>(Map.of("a", 1L, "b", 1L, "c", 1L));
    private boolean paused;
    private long ageMs;
    private ReplicaSet set =
            ReplicaSet.create(
                            new Settings("db", Engine.POSTGRESQL, Map.of()),
                            "a",
                            Stream.of("a", "b", "c").map(TransitionsTest::streaming).toList())
                    .with(new Voters(Set.of("b", "c"), true, Position.START))
                    .with(new Phase.Serving());

    private static Member streaming(String node) {
        return new Member(
                node,
                Member.Tags.DEFAULT,
                new Member.Status(State.STREAMING, 1, 1, ""),
                Member.Request.NONE);
    }

    private void apply(Change change) throws RefusedException {
        set = Transitions.apply(set, change, new Facts(sessions, paused, 0, ageMs));
    }

    private void lose(String... nodes) throws RefusedException {
        sessions.keySet().removeAll(Set.of(nodes));
        apply(new Change.Advance());
    }

    private void freeze(String node, long sequence) throws RefusedException {
        apply(new Change.Frozen(node, set.epoch(), new Position(sequence, "at " + sequence, 0)));
    }

    @Test
    void addedMember_isClonedAndNoVoter_soAnElectionDoesNotWaitForIt() throws Exception {
        apply(new Change.AddMember("d"));
        apply(new Change.AddMember("d"));

        assertThat(set.members()).hasSize(4);
        assertThat(set.member("d").request()).isEqualTo(Member.Request.CLONE);
        assertThat(set.roles()).doesNotContainKey("d");

        lose("a");
        assertThatThrownBy(() -> apply(new Change.AddMember("e")))
                .hasMessageContaining("no primary");
        freeze("b", 8);
        freeze("c", 7);
        assertThat(set.primary()).isEqualTo("b");
    }

    @Test
    void member_isRemovedOnlyOnceItIsOffline_andAnotherVoterHasItsWrites() throws Exception {
        assertThatThrownBy(() -> apply(new Change.RemoveMember("a")))
                .hasMessageContaining("is the primary");
        assertThatThrownBy(() -> apply(new Change.RemoveMember("b")))
                .hasMessageContaining("is running");
        lose("b");
        assertThatThrownBy(() -> apply(new Change.RemoveMember("b")))
                .hasMessageContaining("no other replica has");

        apply(new Change.SetVoters(1, Set.of("c"), true));
        apply(new Change.RemoveMember("b"));
        apply(new Change.RemoveMember("b"));

        assertThat(set.members()).map(Member::node).containsExactly("a", "c");
        assertThat(set.isProtected()).isTrue();
    }

    @Test
    void member_isNotRemovedDuringAnElection_whichMayNeedItsLog() throws Exception {
        lose("a", "b");

        assertThatThrownBy(() -> apply(new Change.RemoveMember("b")))
                .hasMessageContaining("no primary");
    }

    @Test
    void lastVoter_ofASetThatBlocks_isRemoved_andItsSuccessorMustCatchUpBeforeAFailover()
            throws Exception {
        apply(new Change.SetOption(Option.ON_LAST_REPLICA_LOST, "block"));
        apply(new Change.SetVoters(1, Set.of("b"), true));
        lose("b");

        apply(new Change.RemoveMember("b"));
        var server =
                new Observation.Primary(
                        Position.START, new Quorum(Set.of("c"), true), Set.of("c"), "");
        VoterPlanner planner = new VoterPlanner();
        assertThat(VoterPlanner.wanted(set).required()).isTrue();
        apply(((Step.Commit) planner.next(set, server, false, 0).orElseThrow()).change());

        assertThat(set.isProtected()).isFalse();
        assertThat(planner.next(set, server, false, 0))
                .containsInstanceOf(Step.CommitWhenReplicated.class);
    }

    @Test
    void election_choosesTheLongestLog_notTheHighestPriority() throws Exception {
        apply(new Change.SetTags("b", new Member.Tags(true, true, true, 100)));
        lose("a");
        assertThat(set.roles()).doesNotContainValue(Route.Role.PROMOTED);
        freeze("b", 7);
        assertThat(set.epoch()).isEqualTo(1);
        freeze("c", 8);
        assertThat(set.primary()).isEqualTo("c");
        assertThat(set.voters().nodes()).containsExactly("b");
    }

    @Test
    void voterThatCannotAttach_leavesTheQuorum_althoughThePrimaryStillListsIt() throws Exception {
        var server = new Observation.Primary(Position.START, Quorum.of(set), Set.of("b", "c"), "");
        VoterPlanner planner = new VoterPlanner();
        apply(new Change.Report("b", 1, State.JOINING, "the connection has timed out"));

        assertThat(planner.next(set, server, false, 0)).isEmpty();
        assertThat(planner.next(set, server, false, 5_000))
                .contains(new Step.SetQuorum(new Quorum(Set.of("c"), true)));
    }

    @Test
    void election_equalLogs_choosesTheHighestPriority() throws Exception {
        apply(new Change.SetTags("c", new Member.Tags(true, true, true, 1)));
        lose("a");
        freeze("b", 7);
        freeze("c", 7);
        assertThat(set.primary()).isEqualTo("c");
    }

    @Test
    void election_voterIsAway_waitsUntilItIsForced() throws Exception {
        lose("a", "b");
        freeze("c", 7);
        ageMs = 3_600_000;
        apply(new Change.Failover(1, "c", false));
        assertThat(Explanation.of(set, false, 0))
                .anyMatch(line -> line.startsWith("Waiting for b"));

        apply(new Change.Failover(1, "c", true));
        assertThat(set.primary()).isEqualTo("c");
        assertThat(set.voters().allowFailover()).isFalse();
    }

    @Test
    void election_primaryWasAlone_restartsItInPlace() throws Exception {
        apply(new Change.SetVoters(1, Set.of(), false));
        apply(new Change.PrimaryFailed(1, "it has exited"));
        freeze("b", 7);
        assertThat(set.epoch()).isEqualTo(1);
        apply(new Change.Restartable(1));
        assertThat(set.epoch()).isEqualTo(2);
        assertThat(set.primary()).isEqualTo("a");
    }

    @Test
    void election_afterTooManyFailovers_isDelayed() throws Exception {
        for (int i = 0; i < set.settings().number(Option.MAX_FAILOVERS); i++) {
            set = set.withEvent(0, HistoryEntry.Kind.FAILOVER, "a", "");
        }
        lose("a");
        freeze("b", 7);
        freeze("c", 6);
        assertThat(set.primary()).isEqualTo("a");
        ageMs = Election.HOLD_OFF_MS;
        apply(new Change.Advance());
        assertThat(set.primary()).isEqualTo("b");
    }

    @Test
    void maintenance_primaryIsLost_nothingHappens() throws Exception {
        ReplicaSet before = set;
        paused = true;
        lose("a");
        assertThat(set).isEqualTo(before);
        assertThatThrownBy(() -> apply(new Change.Switchover("b", 0, false)))
                .hasMessageContaining("db resume");
    }

    @Test
    void switchover_targetLacksTheEndOfTheLog_anotherVoterWins() throws Exception {
        apply(new Change.Switchover("b", 0, false));
        apply(new Change.HandedOver(1, new Position(9, "", 0)));
        freeze("c", 9);
        freeze("b", 8);
        assertThat(set.primary()).isEqualTo("c");
    }

    @Test
    void switchover_repeatedAtEachStep_changesNothing() throws Exception {
        Change request = new Change.Switchover("b", 0, false);
        for (Change step :
                List.of(
                        request,
                        new Change.HandedOver(1, new Position(9, "", 0)),
                        new Change.Frozen("b", 1, new Position(9, "", 0)),
                        new Change.Opened(2))) {
            apply(step);
            ReplicaSet before = set;
            apply(request);
            assertThat(set).isEqualTo(before);
        }
        assertThat(set.primary()).isEqualTo("b");
        assertThat(set.phase()).isEqualTo(new Phase.Serving());
    }

    @Test
    void failover_afterAHandover_doesNotTrustTheLogOfANodeThatHasNotFollowed() throws Exception {
        apply(new Change.SetVoters(1, Set.of("b"), true));
        set = set.withMember("c", each -> each.with(new Member.Status(State.JOINING, 1, 0, "")));
        apply(new Change.Switchover("b", 0, false));
        apply(new Change.HandedOver(1, new Position(9, "", 0)));
        freeze("c", 12);

        apply(new Change.Failover(1, "c", false));

        assertThat(set.primary()).isEqualTo("a");
    }
}
