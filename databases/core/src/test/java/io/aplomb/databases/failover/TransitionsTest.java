package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ServerProblem;
import io.aplomb.api.platform.ServerProblems;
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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests single decisions of a set with the primary {@code a} and the voters {@code b} and {@code
 * c}.
 */
class TransitionsTest {
    private static final Member.Tags UNPROMOTABLE = new Member.Tags(false, true, true, 0);

    private final Map<String, Long> sessions = new HashMap<>(Map.of("a", 1L, "b", 1L, "c", 1L));
    private boolean paused;
    private long ageMs;
    private ReplicaSet set = serving();

    static ReplicaSet serving() {
        return ReplicaSet.create(
                        new Settings("db", Engine.POSTGRESQL, Map.of()),
                        "a",
                        Stream.of("a", "b", "c").map(TransitionsTest::streaming).toList())
                .with(new Voters(Set.of("b", "c"), true, Position.START))
                .with(new Phase.Serving());
    }

    private static Member streaming(String node) {
        return new Member(
                node,
                Member.Tags.DEFAULT,
                new Member.Status(State.STREAMING, 1, 1, ServerProblems.NONE),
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
        apply(new Change.Frozen(node, set.epoch(), at(sequence)));
    }

    @ParameterizedTest
    @CsvSource({
        "STREAMING, DISK_LOW, true",
        "LAGGING, REPLAY_PAUSED, true",
        "JOINING, TIME_ZONE, true",
        "STREAMING, LOGIN_DENIED, false",
        "JOINING, APPLIER_STOPPED, false",
        "STOPPED, EXITED, false"
    })
    void takeover_isPromisedOnlyIfEveryVoterCanBePromoted(
            State state, ServerProblem.Kind kind, boolean promised) throws RefusedException {
        ServerProblems problems = ServerProblems.of(kind, "no");
        apply(new Change.Report("b", 1, state, problems));

        assertThat(set.isProtected()).isEqualTo(promised);
        assertThat(String.join(" ", Explanation.of(set, false, 0)))
                .contains(promised ? "takes over" : "b cannot be promoted now", problems.text());
    }

    @Test
    void switchover_toAReplicaThatCannotBePromoted_isRefused() throws RefusedException {
        apply(
                new Change.Report(
                        "b",
                        1,
                        State.STREAMING,
                        ServerProblems.of(ServerProblem.Kind.LOGIN_DENIED, "no")));

        assertThatThrownBy(() -> apply(new Change.Switchover("b", 0, false)))
                .hasMessage("b cannot be promoted now: the server refuses the monitor: no");
    }

    private static Position at(long sequence) {
        return new Position(sequence, "at " + sequence, 0);
    }

    private static Phase.Electing electing(Position b, Position c) {
        return new Phase.Electing(Phase.Cause.FAILURE, "", "", Map.of("b", b, "c", c), false);
    }

    private void assertIgnored(Change... changes) throws RefusedException {
        ReplicaSet before = set;
        for (Change change : changes) {
            apply(change);
            assertThat(set).as("after %s", change).isEqualTo(before);
        }
    }

    private void assertRefused(String reason, Change... changes) {
        for (Change change : changes) {
            assertThatThrownBy(() -> apply(change), "%s", change)
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining(reason);
        }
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
                        Position.START,
                        new Quorum(Set.of("c"), true),
                        Set.of("c"),
                        ServerProblems.NONE);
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
        var server =
                new Observation.Primary(
                        Position.START, Quorum.of(set), Set.of("b", "c"), ServerProblems.NONE);
        VoterPlanner planner = new VoterPlanner();
        apply(
                new Change.Report(
                        "b",
                        1,
                        State.JOINING,
                        ServerProblems.of(
                                ServerProblem.Kind.STEP_FAILED, "the connection has timed out")));

        assertThat(planner.next(set, server, false, 0)).isEmpty();
        assertThat(planner.next(set, server, false, 5_000))
                .contains(new Step.SetQuorum(new Quorum(Set.of("c"), true)));
    }

    @Test
    void election_passesOverAVoterThatCannotBePromoted_untilItReportsOtherwise() throws Exception {
        lose("a");
        apply(new Change.Frozen("b", 1, at(8), ServerProblems.of(ServerProblem.Kind.BACKLOG)));
        freeze("c", 7);
        ageMs = 3_600_000;
        apply(new Change.Advance());
        assertThat(set.epoch()).isEqualTo(1);
        assertThat(Explanation.of(set, false, 0))
                .contains(
                        "b cannot be promoted now.",
                        "b: " + ServerProblems.of(ServerProblem.Kind.BACKLOG).text());
        freeze("b", 8);
        assertThat(set.primary()).isEqualTo("b");
    }

    @Test
    void election_onlyVoterHasABacklog_restartsThePrimaryWithoutWaitingForIt() throws Exception {
        apply(new Change.SetVoters(1, Set.of("b"), true));
        apply(
                new Change.Report(
                        "b", 1, State.LAGGING, ServerProblems.of(ServerProblem.Kind.BACKLOG)));
        assertThat(set.isProtected()).isFalse();
        apply(new Change.PrimaryFailed(1, "it has exited"));
        apply(new Change.Restartable(1));
        assertThat(set.epoch()).isEqualTo(2);
        assertThat(set.primary()).isEqualTo("a");
    }

    @Test
    void election_voterThatMayHaveLostRows_isPromotedOnlyByForce() throws Exception {
        apply(new Change.SetVoters(1, Set.of("b"), true));
        lose("a");
        apply(
                new Change.Frozen(
                        "b",
                        1,
                        at(8),
                        ServerProblems.of(ServerProblem.Kind.UNCLEAN_STOP, "db", "b")));
        apply(new Change.Failover(1, "b", false));
        assertThat(set.isProtected()).isFalse();
        assertThat(Explanation.loss(set, (Phase.Electing) set.phase(), "b"))
                .anyMatch(line -> line.startsWith("b: it may have lost rows"));
        apply(new Change.Failover(1, "b", true));
        assertThat(set.primary()).isEqualTo("b");
    }

    @Test
    void election_voterThatHasRebootedSinceItsReport_mustReportAgain() throws Exception {
        lose("a");
        freeze("b", 8);
        sessions.put("b", 2L);
        apply(new Change.Started("b", 2));
        freeze("c", 7);
        assertThat(set.epoch()).isEqualTo(1);
        freeze("b", 8);
        assertThat(set.primary()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({"VALKEY, cache, a", "VALKEY, durable, b", "MARIADB, cache, b"})
    void election_voterThatWasDetached_winsOnlyIfWritesWaitedForIt(
            Engine engine, String durability, String primary) throws Exception {
        set = set.with(new Settings("db", engine, Map.of("durability", durability)));
        apply(new Change.SetVoters(1, Set.of("b"), true));
        apply(
                new Change.Report(
                        "b",
                        1,
                        State.JOINING,
                        ServerProblems.of(ServerProblem.Kind.CANNOT_RECEIVE, "2003")));
        lose("a");
        freeze("b", 8);
        assertThat(set.primary()).isEqualTo(primary);
    }

    /** A position that ends in 0 is that of a server which has restarted. */
    @ParameterizedTest
    @CsvSource({
        "durable, 0x10000050, 0x10000020, b",
        "durable, 0x10000050, 0x10000000, a",
        "durable, 0x10000000, 0x10000000, a",
        "durable, 0x20000000, 0x10000000, b",
        "cache, 0x10000050, 0x10000000, b"
    })
    void election_durableValkey_passesOverNoRestartedVoterThatMayBeAhead(
            String durability, long first, long second, String primary) throws Exception {
        set = set.with(new Settings("db", Engine.VALKEY, Map.of("durability", durability)));
        lose("a");
        freeze("b", first);
        freeze("c", second);
        assertThat(set.primary()).isEqualTo(primary);
    }

    @Test
    void restart_thatHasFailedTwiceInTheSameWay_isExplained() throws Exception {
        apply(new Change.SetVoters(1, Set.of(), false));
        ageMs = Election.HOLD_OFF_MS;
        for (String reason :
                List.of("it has exited", "its start has failed", "its start has failed")) {
            assertThat(Explanation.of(set, false, 0)).noneMatch(line -> line.contains("twice"));
            apply(new Change.Restartable(set.epoch()));
            apply(new Change.PrimaryFailed(set.epoch(), reason));
        }
        assertThat(Explanation.of(set, false, 0)).anyMatch(line -> line.contains("failed twice"));
    }

    @ParameterizedTest
    @CsvSource({
        "VALKEY, cache, 99000, b",
        "VALKEY, cache, 90000, a",
        "VALKEY, durable, 99000, a",
        "POSTGRESQL, cache, 99000, a"
    })
    void primaryThatCannotStart_isReplacedWithoutAVoter_onlyByARecentCache(
            Engine engine, String durability, long lastWriteMs, String primary) throws Exception {
        set =
                set.with(new Settings("db", engine, Map.of("durability", durability)))
                        .with(new Voters(Set.of(), false, Position.START));
        Facts facts = new Facts(sessions, false, 100_000, Election.HOLD_OFF_MS);
        for (String reason : List.of("it has exited", "a damaged file", "a damaged file")) {
            set = Transitions.apply(set, new Change.Restartable(set.epoch()), facts);
            set = Transitions.apply(set, new Change.PrimaryFailed(set.epoch(), reason), facts);
        }

        set =
                Transitions.apply(
                        set,
                        new Change.Frozen("b", set.epoch(), new Position(7, "7", lastWriteMs)),
                        facts);

        assertThat(set.primary()).isEqualTo(primary);
    }

    @Test
    void report_alertsOnlyTheProblemsThatAreNew() throws Exception {
        ServerProblems tables = ServerProblems.of(ServerProblem.Kind.UNLOGGED_TABLES, "t");
        ServerProblems disk = ServerProblems.of(ServerProblem.Kind.DISK_LOW);
        for (ServerProblems each : List.of(tables, tables.with(disk), tables)) {
            apply(new Change.Report("a", 1, State.JOINING, each));
            assertThat(set.member("a").problems()).isEqualTo(each);
        }

        assertThat(set.history())
                .extracting(HistoryEntry::text)
                .containsExactly(tables.text(), disk.text());
    }

    @Test
    void nextEpoch_endsTheFailureOfAStep_butNoOtherProblem() throws Exception {
        ServerProblems disk = ServerProblems.of(ServerProblem.Kind.DISK_LOW);
        apply(
                new Change.Report(
                        "c",
                        1,
                        State.JOINING,
                        disk.with(ServerProblem.Kind.STEP_FAILED.of("no route"))));
        apply(new Change.Switchover("b", 0, false));
        apply(new Change.HandedOver(1, at(9)));
        freeze("b", 9);

        assertThat(set.primary()).isEqualTo("b");
        assertThat(set.member("c").problems()).isEqualTo(disk);
    }

    @Test
    void switchover_ofAPrimaryWithAProblem_leavesAVoterThatCanBePromoted() throws Exception {
        apply(
                new Change.Report(
                        "a", 1, State.JOINING, ServerProblems.of(ServerProblem.Kind.STALLS)));
        apply(new Change.Switchover("b", 0, false));
        apply(new Change.HandedOver(1, at(9)));
        freeze("b", 9);
        assertThat(set.primary()).isEqualTo("b");
        assertThat(set.isProtected()).isTrue();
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
    void election_afterTooManyFailovers_promotesOnceARestartHasFailed() throws Exception {
        for (int i = 0; i < set.settings().number(Option.MAX_FAILOVERS); i++) {
            set = set.withEvent(0, HistoryEntry.Kind.FAILOVER, "a", "");
        }
        crashPrimary();
        apply(new Change.Opened(2));
        crashPrimary();
        ageMs = 1_000;
        apply(new Change.Advance());
        assertThat(set.epoch()).isEqualTo(3);
        assertThat(set.primary()).isEqualTo("a");

        crashPrimary();

        assertThat(set.primary()).isEqualTo("b");
    }

    private void crashPrimary() throws Exception {
        long epoch = set.epoch();
        apply(new Change.PrimaryFailed(epoch, "it has exited"));
        freeze("b", 7);
        freeze("c", 6);
        apply(new Change.Restartable(epoch));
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
        set =
                set.withMember(
                        "c",
                        each ->
                                each.with(
                                        new Member.Status(
                                                State.JOINING, 1, 0, ServerProblems.NONE)));
        apply(new Change.Switchover("b", 0, false));
        apply(new Change.HandedOver(1, new Position(9, "", 0)));
        freeze("c", 12);

        apply(new Change.Failover(1, "c", false));

        assertThat(set.primary()).isEqualTo("a");
    }

    @Test
    void failover_keepsTheOtherVoter_whichAloneGetsReads() throws Exception {
        lose("a");
        freeze("b", 8);
        freeze("c", 7);

        assertThat(set.voters()).isEqualTo(new Voters(Set.of("c"), true, at(8)));
        assertThat(set.roles()).isEqualTo(Map.of("c", Route.Role.UNPROMOTED));
        assertThat(set.member("a").state()).isEqualTo(State.OFFLINE);
        assertThat(set.member("b").status())
                .isEqualTo(new Member.Status(State.JOINING, 1, 2, ServerProblems.NONE));
        assertThat(set.history().getLast().kind()).isEqualTo(HistoryEntry.Kind.FAILOVER);
    }

    @ParameterizedTest
    @CsvSource({"continue, false, ALONE", "block, true, FAILOVER"})
    void failover_replicaThatIsNoVoter_neitherWinsNorVotesNorGetsReads(
            String onLastReplicaLost, boolean synchronous, HistoryEntry.Kind last)
            throws Exception {
        apply(new Change.SetOption(Option.ON_LAST_REPLICA_LOST, onLastReplicaLost));
        apply(new Change.SetVoters(1, Set.of("b"), true));
        lose("a");
        freeze("c", 9);
        freeze("b", 7);

        assertThat(set.primary()).isEqualTo("b");
        assertThat(set.voters()).isEqualTo(new Voters(Set.of(), synchronous, at(7)));
        assertThat(set.roles()).isEmpty();
        assertThat(set.history().getLast().kind()).isEqualTo(last);
    }

    @Test
    void election_onlyAnUnpromotableVoterHasEveryWrite_waits() throws Exception {
        apply(new Change.SetTags("b", UNPROMOTABLE));
        lose("a");
        freeze("b", 8);
        freeze("c", 7);

        assertThat(set.epoch()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"7, a, 2", "8, c, 0"})
    void election_voterIsLostAfterItsReport_isNotPromoted_butItsPositionCounts(
            long other, String primary, int voters) throws Exception {
        lose("a");
        freeze("b", 8);
        lose("b");
        freeze("c", other);

        assertThat(set.primary()).isEqualTo(primary);
        assertThat(set.voters().nodes()).hasSize(voters);
    }

    @Test
    void election_votersAreOnlineButSilent_restartsThePrimaryOnlyAfterATimeout() throws Exception {
        apply(new Change.PrimaryFailed(1, "it has exited"));
        ageMs = Election.REPORT_TIMEOUT_MS - 1;
        apply(new Change.Restartable(1));
        assertThat(set.epoch()).isEqualTo(1);

        ageMs++;
        apply(new Change.Advance());
        assertThat(set.epoch()).isEqualTo(2);
        assertThat(set.primary()).isEqualTo("a");
    }

    @Test
    void candidates_onlyTheLongestLogIsSafe_andALaterEpochLosesLessThanALongerLog() {
        Phase.Electing phase = electing(at(7), at(8));
        Candidates candidates = Candidates.of(set, phase, 0);
        assertThat(Stream.of("", "a", "b", "c").filter(candidates::isSafe))
                .containsExactly("", "c");
        assertThat(candidates.mostAdvancedReplica()).contains("c");

        set =
                set.withMember(
                        "c",
                        each ->
                                each.with(
                                        new Member.Status(
                                                State.JOINING, 1, 0, ServerProblems.NONE)));
        assertThat(Candidates.of(set, phase, 0).mostAdvancedReplica()).contains("b");
    }

    @Test
    void loss_endsAtTheFirstFailureSinceTheSetServed_andNamesLongerLogs() {
        set =
                set.withEvent(1_000, HistoryEntry.Kind.PRIMARY_LOST, "a", "")
                        .withEvent(2_000, HistoryEntry.Kind.SERVING, "a", "")
                        .withEvent(3_000, HistoryEntry.Kind.ALONE, "a", "")
                        .withEvent(20_000, HistoryEntry.Kind.PRIMARY_LOST, "a", "")
                        .withEvent(30_000, HistoryEntry.Kind.PRIMARY_LOST, "a", "");
        Phase.Electing phase = electing(new Position(7, "at 7", 17_500), at(8));

        assertThat(Explanation.loss(set, phase, "b"))
                .anyMatch(line -> line.endsWith("at 1970-01-01T00:00:20Z: up to 3 s of writes."))
                .contains("The log of c goes on to at 8.");
        assertThat(Explanation.loss(set, phase, "c"))
                .contains("The time of its last write is unknown.")
                .noneMatch(line -> line.contains("goes on"));
    }

    @Test
    void switchover_toAReplicaThatIsNoVoter_makesTheFormerPrimaryAVoter() throws Exception {
        apply(new Change.SetVoters(1, Set.of("b"), true));
        apply(new Change.Report("c", 1, State.STREAMING, ServerProblems.NONE));
        apply(new Change.Switchover("c", 0, false));
        apply(new Change.HandedOver(1, at(9)));
        freeze("b", 9);
        freeze("c", 9);

        assertThat(set.primary()).isEqualTo("c");
        assertThat(set.voters().nodes()).containsExactly("a", "b");
        assertThat(set.history().getLast().kind()).isEqualTo(HistoryEntry.Kind.SWITCHOVER);
    }

    @Test
    void switchover_withoutATarget_skipsAnUnpromotableReplica_andIsCancelledOnlyInItsEpoch()
            throws Exception {
        apply(new Change.SetTags("b", UNPROMOTABLE));
        apply(new Change.Switchover("", 0, false));
        assertThat(set.phase()).isEqualTo(new Phase.SwitchingOver("c", 0, false));

        assertIgnored(new Change.SwitchoverCancelled(0, ""));
        apply(new Change.SwitchoverCancelled(1, ""));
        assertThat(set.phase()).isEqualTo(new Phase.Serving());
    }

    @Test
    void election_lateReports_changeNothing() throws Exception {
        lose("a", "b");

        assertIgnored(
                new Change.SetVoters(1, Set.of("c"), true),
                new Change.HandedOver(1, at(9)),
                new Change.SwitchoverCancelled(1, ""),
                new Change.Opened(1),
                new Change.Report("b", 1, State.STREAMING, ServerProblems.NONE),
                new Change.Started("c", 1),
                new Change.Resume());
    }

    @Test
    void suspendedSet_getsNoPrimaryFromAFailureOrARequest() throws Exception {
        apply(new Change.Suspend(false));
        lose("b");

        assertIgnored(new Change.PrimaryFailed(1, ""), new Change.Activate("b", Position.START));
        assertRefused("not the active one", new Change.Failover(1, "c", true));
        assertRefused("not serving", new Change.Switchover("a", 0, false));
        assertRefused("no primary", new Change.Request("c", Member.Request.CLONE));
    }

    @Test
    void failover_needsAnElection_andATargetThatHasReported() throws Exception {
        assertIgnored(new Change.Failover(1, "a", true));
        assertRefused("has a primary", new Change.Failover(1, "b", true));

        lose("a");
        assertRefused("has a primary", new Change.Failover(0, "b", true));
        assertRefused("not a member", new Change.Failover(1, "", true));
        assertRefused(
                "has not reported",
                new Change.Failover(1, "b", true),
                new Change.Failover(1, "b", false));
    }

    @Test
    void maintenance_refusesEveryRequest() {
        paused = true;

        assertRefused(
                "db resume",
                new Change.Failover(1, "b", true),
                new Change.Request("b", Member.Request.CLONE),
                new Change.AddMember("d"),
                new Change.RemoveMember("b"));
    }

    @Test
    void clone_outlastsARetry_andIsRefusedWhileTheReplicaMayBeNeeded() throws Exception {
        Change clone = new Change.Request("b", Member.Request.CLONE);
        apply(clone);
        apply(new Change.Request("b", Member.Request.REJOIN));
        assertThat(set.member("b").request()).isEqualTo(Member.Request.CLONE);

        apply(new Change.Switchover("c", 0, false));
        assertRefused("no primary", clone);
        lose("a");
        assertRefused("no primary", clone);
        lose("b");
        assertRefused("is offline", clone);
    }

    @Test
    void offlineVoter_ofASetThatBlocks_isNotRemovedWhileAnotherRuns() throws Exception {
        apply(new Change.SetOption(Option.ON_LAST_REPLICA_LOST, "block"));
        lose("b");

        assertRefused("no other replica has", new Change.RemoveMember("b"));
    }

    @ParameterizedTest
    @CsvSource({"true, false, ALONE", "false, true, PROTECTED", "true, true,", "false, false,"})
    void protection_isAnnouncedWhenItChanges(
            boolean before, boolean after, HistoryEntry.@Nullable Kind event) throws Exception {
        set = set.with(new Voters(Set.of("b"), before, Position.START));

        apply(new Change.SetVoters(1, Set.of("b", "c"), after));

        assertThat(set.history().stream().map(HistoryEntry::kind))
                .isEqualTo(Stream.ofNullable(event).toList());
    }
}
