package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ServerProblem;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.base.RefusedException;
import io.aplomb.databases.model.Component;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.HistoryEntry.Kind;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Member.Request;
import io.aplomb.databases.model.Member.State;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.model.Voters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the steps of the nodes of a set with the primary {@code a} and the replicas b and c. */
class PlannerTest {
    private static final Step WAIT = new Step.Wait();
    private static final Step KILL = new Step.Kill();
    private static final Step FREEZE = new Step.Freeze(1);

    private static final Observation STOPPED = new Observation.Stopped();
    private static final Observation UNAVAILABLE =
            new Observation.Unavailable(ServerProblems.of(ServerProblem.Kind.NO_ANSWER));
    private static final Observation STREAMING = replica(true, 0);
    private static final Observation DETACHED = replica(false, 0);
    private static final Observation WRITABLE = primary("b", "c");

    private static final Phase.Electing ELECTING =
            new Phase.Electing(Phase.Cause.FAILURE, "", "", Map.of(), false);

    private ReplicaSet set = TransitionsTest.serving();

    private static Observation replica(boolean streaming, long lagMs) {
        return new Observation.Replica(Position.START, streaming, lagMs, ServerProblems.NONE);
    }

    private static Observation primary(String... quorum) {
        return new Observation.Primary(
                Position.START,
                new Quorum(Set.of(quorum), true),
                Set.of("b", "c"),
                ServerProblems.NONE);
    }

    private static Step report(String node, State state, ServerProblems problem) {
        return new Step.Commit(new Change.Report(node, 1, state, problem));
    }

    private static Step follow(boolean voter, Request request) {
        return new Step.Follow("a", 1, voter, request);
    }

    private void use(Engine engine, Phase phase) {
        set = set.with(new Settings("db", engine, Map.of())).with(phase);
        if (set.isGalera()) {
            set =
                    set.with(new Voters(Set.of(), false, Position.START))
                            .with(Component.NONE.bootstrapped(1, "a").withNodes(Set.of("a", "b")));
        }
    }

    private void setVoters(String... nodes) {
        set = set.with(new Voters(Set.of(nodes), true, Position.START));
    }

    private void setState(String node, State state) {
        set = set.withMember(node, each -> each.with(state));
    }

    private void setRequest(String node, Request request) {
        set = set.withMember(node, each -> each.with(request));
    }

    private void continueWithoutAReplica() {
        set = set.with(set.settings().with(Option.ON_LAST_REPLICA_LOST, "continue"));
    }

    private void blockWithoutAReplica() {
        set = set.with(set.settings().with(Option.ON_LAST_REPLICA_LOST, "block"));
    }

    /**
     * Returns a node's first step, and the one that follows its success when the short delays have
     * just ended. Neither the set nor the server changes.
     */
    private List<Step> steps(String node, Observation server) {
        long startMs = 60_000;
        Planner planner = Planner.of(set.settings().engine(), node);
        Step first = planner.next(set, server, false, startMs);
        planner.succeeded(first, startMs);
        long delayMs = set.isGalera() ? 2_000 : 1_000;
        return List.of(first, planner.next(set, server, false, startMs + delayMs));
    }

    @Test
    void lastReplica_byDefault_isAwaitedByOneOfThree_unlessNoneHasEverCaughtUp() {
        set = set.with(new Settings("db", Engine.POSTGRESQL, Map.of()));
        setState("a", State.JOINING);
        setState("b", State.OFFLINE);
        setState("c", State.OFFLINE);
        assertThat(steps("a", WRITABLE)).containsOnly(WAIT);

        set = set.with(new Voters(Set.of(), false, Position.START));
        assertThat(VoterPlanner.wanted(set)).isEqualTo(Quorum.NONE);

        setVoters("b");
        set =
                set.withMember(
                        "c",
                        each ->
                                new Member(
                                        "c",
                                        new Member.Tags(false, false, true, 0),
                                        each.status(),
                                        each.request()));
        assertThat(steps("a", primary("b")))
                .containsOnly(new Step.Commit(new Change.SetVoters(1, Set.of(), false)));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void election_killsTheFormerPrimary_unlessItHasReportedItsPosition(Engine engine) {
        use(engine, ELECTING);
        for (Observation server : List.of(WRITABLE, UNAVAILABLE, STREAMING)) {
            assertThat(steps("a", server)).containsOnly(KILL);
        }

        use(engine, ELECTING.withFrozen("a", Position.START));
        assertThat(steps("a", STREAMING)).containsOnly(WAIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void suspension_killsThePrimary_unlessItHasEndedItsWrites(Engine engine) {
        use(engine, new Phase.Suspended(Optional.empty()));
        assertThat(steps("a", WRITABLE)).containsOnly(KILL);
        assertThat(steps("a", STOPPED))
                .containsOnly(report("a", State.STOPPED, ServerProblems.NONE));
        assertThat(steps("b", STREAMING)).containsOnly(WAIT);

        use(engine, new Phase.Suspended(Optional.of(Position.START)));
        assertThat(steps("a", STREAMING)).containsOnly(WAIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void standby_followsTheOtherSite_andKillsAWritableServer(Engine engine) {
        use(engine, new Phase.Serving());
        set = set.withEpoch(1, "remote", new Phase.Standby(7));

        assertThat(steps("a", WRITABLE)).containsOnly(KILL);
        assertThat(steps("a", STREAMING))
                .containsExactly(new Step.Follow("remote", 7, false, Request.NONE), WAIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void initialization_isDoneOnlyByThePrimary(Engine engine) {
        use(engine, new Phase.Initializing());

        assertThat(steps("a", STOPPED)).containsOnly(new Step.Initialize());
        assertThat(steps("b", STOPPED)).containsOnly(WAIT);
    }

    @Test
    void switchover_thatFails_isCancelledOnlyIfTheServerStillRuns() {
        use(Engine.POSTGRESQL, new Phase.SwitchingOver("b", 0, false));

        assertThat(afterFailedHandOver(WRITABLE))
                .isEqualTo(new Step.Commit(new Change.SwitchoverCancelled(1, "late")));
        assertThat(afterFailedHandOver(STOPPED))
                .isEqualTo(
                        new Step.Commit(
                                new Change.PrimaryFailed(1, "its switchover has failed: late")));
    }

    private Step afterFailedHandOver(Observation server) {
        Planner planner = Planner.of(Engine.POSTGRESQL, "a");
        planner.failed(planner.next(set, WRITABLE, false, 0), "late", 0);
        return planner.next(set, server, false, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void switchover_ofAPrimaryThatDoesNotAnswer_isCancelled(Engine engine) {
        use(engine, new Phase.SwitchingOver("b", 0, false));

        assertThat(steps("a", UNAVAILABLE))
                .containsOnly(
                        new Step.Commit(
                                new Change.SwitchoverCancelled(1, "the server does not answer")));
        assertThat(steps("b", STREAMING)).containsOnly(WAIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void replica_beyondTheLagLimitOrStopped_isReported(Engine engine) {
        use(engine, new Phase.Serving());

        assertThat(steps("b", replica(true, 10_000))).endsWith(WAIT);
        assertThat(steps("b", replica(true, 10_001)))
                .endsWith(report("b", State.LAGGING, ServerProblems.NONE));
        assertThat(steps("b", STOPPED))
                .containsOnly(
                        report("b", State.STOPPED, ServerProblems.of(ServerProblem.Kind.EXITED)));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void replica_thatStreamsInANewEpoch_isReportedAgain(Engine engine) {
        set = set.withNextEpoch("a");
        use(engine, new Phase.Serving());

        assertThat(steps("b", STREAMING))
                .endsWith(
                        new Step.Commit(
                                new Change.Report("b", 2, State.STREAMING, ServerProblems.NONE)));
    }

    @Test
    void election_freezesVotersAndPromotableReplicas_beforeItOffersARestart() {
        set = set.with(ELECTING);
        setVoters("b");
        assertThat(steps("a", STOPPED))
                .containsExactly(WAIT, new Step.Commit(new Change.Restartable(1)));
        assertThat(steps("c", STREAMING)).containsOnly(FREEZE);

        set = set.withMembers(each -> each.with(new Member.Tags(false, true, true, 0)));
        assertThat(steps("b", STREAMING)).containsOnly(FREEZE);
        assertThat(steps("c", STREAMING)).containsOnly(WAIT);
    }

    @Test
    void election_afterAHandover_freezesTheTargetFirst() {
        Map<String, Position> frozen = Map.of("a", Position.START);
        set = set.with(new Phase.Electing(Phase.Cause.SWITCHOVER, "", "b", frozen, true));

        assertThat(steps("b", STREAMING)).containsOnly(FREEZE);
        assertThat(steps("c", STREAMING)).containsExactly(WAIT, FREEZE);
    }

    @Test
    void promotion_servesOnlyOnceAVoterHasTheLog_exceptAfterAHandoverInThisEpoch() {
        set =
                set.withEvent(0, Kind.SWITCHOVER, "a", "")
                        .withNextEpoch("a")
                        .withEvent(0, Kind.FAILOVER, "a", "");
        Change opened = new Change.Opened(2);
        assertThat(steps("a", WRITABLE))
                .containsExactly(
                        new Step.Promote(2, Quorum.of(set)), new Step.CommitWhenReplicated(opened));

        set = set.withEvent(0, Kind.SWITCHOVER, "a", "");
        assertThat(steps("a", WRITABLE)).endsWith(new Step.Commit(opened));
    }

    @Test
    void promotion_attachesTheVotersFirst() {
        set = set.with(new Phase.Promoting());
        setVoters("b");

        assertThat(steps("b", STREAMING)).containsExactly(follow(true, Request.NONE), WAIT);
        assertThat(steps("c", STREAMING)).containsExactly(WAIT, follow(false, Request.NONE));
    }

    @Test
    void replica_thatHasBecomeWritableOrHasExited_isAttachedAgain() {
        setState("b", State.JOINING);

        assertThat(steps("b", WRITABLE)).containsOnly(follow(true, Request.NONE));
        assertThat(steps("b", STOPPED)).containsOnly(follow(true, Request.NONE));
    }

    @ParameterizedTest
    @EnumSource(names = {"CLONE", "RESTART"})
    void request_ofAVoter_waitsForItsRemoval_unlessWritesBlock(Request request) {
        continueWithoutAReplica();
        setVoters("b");
        setRequest("b", request);
        setRequest("c", request);
        assertThat(steps("b", STREAMING)).containsOnly(WAIT);
        assertThat(steps("c", STREAMING)).startsWith(follow(false, request));

        blockWithoutAReplica();
        assertThat(steps("b", STREAMING)).startsWith(follow(true, request));

        setVoters("b", "c");
        setRequest("c", Request.NONE);
        assertThat(steps("b", STREAMING)).as("while another voter stays").containsOnly(WAIT);
    }

    @Test
    void replica_becomesAVoterIfItMayVoteAndIsUpToDate_orIfCommitsBlock() {
        Step added = new Step.Commit(new Change.SetVoters(1, Set.of("b", "c"), true));
        setVoters("b");
        setState("a", State.JOINING);
        assertThat(steps("a", primary("b"))).containsOnly(added);

        blockWithoutAReplica();
        setState("c", State.LAGGING);
        assertThat(steps("a", primary("b"))).containsOnly(WAIT);
        setState("b", State.OFFLINE);
        assertThat(steps("a", primary("b"))).containsOnly(added);
        set = set.withMember("c", each -> each.with(new Member.Tags(false, true, true, 0)));
        assertThat(steps("a", primary("b"))).containsOnly(WAIT);
    }

    @Test
    void removedVoter_thatIsAttachedAgain_returnsOnlyAfterANewReport() throws RefusedException {
        Facts facts = new Facts(Map.of("a", 1L, "b", 1L, "c", 1L), false, 0, 0);
        setState("a", State.JOINING);
        set = Transitions.apply(set, new Change.SetVoters(1, Set.of("b"), true), facts);
        assertThat(steps("a", primary("b"))).containsOnly(WAIT);

        assertThat(steps("c", STREAMING))
                .containsExactly(
                        follow(false, Request.NONE),
                        report("c", State.STREAMING, ServerProblems.NONE));
        setState("c", State.STREAMING);
        assertThat(steps("a", primary("b")))
                .containsOnly(new Step.Commit(new Change.SetVoters(1, Set.of("b", "c"), true)));
    }

    private void preventPromotion(String node) {
        set =
                set.withMember(
                        node,
                        each ->
                                each.with(
                                        new Member.Status(
                                                State.STREAMING,
                                                1,
                                                1,
                                                ServerProblems.of(ServerProblem.Kind.NO_ANSWER))));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void replica_thatCannotBeQueried_reportsThatItCannotBePromoted(Engine engine) {
        use(engine, new Phase.Serving());
        Planner planner = Planner.of(engine, "b");
        planner.succeeded(planner.next(set, STREAMING, false, 0), 0);

        assertThat(planner.next(set, UNAVAILABLE, false, 60_000))
                .isEqualTo(
                        new Step.Commit(
                                new Change.Report(
                                        "b",
                                        1,
                                        State.STREAMING,
                                        ServerProblems.of(ServerProblem.Kind.NO_ANSWER))));
        preventPromotion("b");
        assertThat(planner.next(set, UNAVAILABLE, false, 61_000)).isEqualTo(WAIT);
        assertThat(planner.next(set, STREAMING, false, 62_000))
                .isEqualTo(report("b", State.STREAMING, ServerProblems.NONE));
    }

    @Test
    void voter_thatCannotBePromoted_isRemovedOnlyIfAnotherCan() {
        setState("a", State.JOINING);
        preventPromotion("c");
        assertThat(steps("a", WRITABLE))
                .containsOnly(new Step.SetQuorum(new Quorum(Set.of("b"), true)));
        setVoters("b");
        assertThat(steps("a", primary("b"))).containsOnly(WAIT);

        preventPromotion("b");
        assertThat(steps("a", primary("b"))).containsOnly(WAIT);
    }

    @Test
    void replica_thatHasFailedToStart_triesAgainAtOnceWithOtherParameters() {
        setState("b", State.JOINING);
        Planner planner = Planner.of(Engine.POSTGRESQL, "b");
        Step follow = planner.next(set, STOPPED, false, 0);
        planner.failed(follow, "bad value", 0);
        assertThat(planner.next(set, STOPPED, false, 1))
                .isEqualTo(
                        report(
                                "b",
                                State.JOINING,
                                ServerProblems.of(ServerProblem.Kind.STEP_FAILED, "bad value")));

        set = set.with(set.settings().withParameters(Map.of("shared_buffers", "")));

        assertThat(planner.next(set, STOPPED, false, 2)).isEqualTo(follow);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "GALERA"})
    void repair_thatFailsTwiceInTheSameWay_stopsUntilItIsRequestedAgain(Engine engine) {
        use(engine, new Phase.Serving());
        setState("b", State.JOINING);
        setRequest("b", Request.CLONE);
        setVoters();
        Planner planner = Planner.of(engine, "b");
        long nowMs = 0;
        for (String reason : List.of("no route", "error at byte 17", "error at byte 512")) {
            assertThat(planner.next(set, STOPPED, false, nowMs)).isInstanceOf(Step.Follow.class);
            planner.repairFailed(reason, nowMs);
            nowMs += 3_600_000;
        }
        ServerProblems problem =
                ((Change.Report) ((Step.Commit) planner.next(set, STOPPED, false, nowMs)).change())
                        .problems();
        assertThat(problem.text()).contains("error at byte 512", "aplomb db rejoin db b");
        set = set.withMember("b", it -> it.with(new Member.Status(State.JOINING, 1, 1, problem)));
        assertThat(planner.next(set, STOPPED, false, nowMs)).isEqualTo(WAIT);
        set =
                set.withMember(
                        "b",
                        it -> it.with(new Member.Status(State.JOINING, 1, 1, ServerProblems.NONE)));
        assertThat(planner.next(set, STOPPED, false, nowMs)).isInstanceOf(Step.Follow.class);
    }

    @Test
    void election_frozenReplica_reportsAgainOnlyWhileItCannotBePromoted() {
        set = set.with(ELECTING.withFrozen("b", Position.START));
        assertThat(steps("b", DETACHED)).containsOnly(WAIT);
        preventPromotion("b");
        assertThat(steps("b", DETACHED)).containsOnly(FREEZE);
    }

    @Test
    void voters_thatHaveLetCommitsWait_areAddedAgainOnlyAfterTenSeconds() {
        continueWithoutAReplica();
        Planner planner = Planner.of(Engine.POSTGRESQL, "a");
        setState("a", State.JOINING);
        assertThat(planner.next(set, WRITABLE, true, 5_000))
                .isEqualTo(new Step.Commit(new Change.SetVoters(1, Set.of(), false)));

        set = set.with(new Voters(Set.of(), false, Position.START));
        assertThat(planner.next(set, WRITABLE, false, 14_999))
                .isEqualTo(new Step.SetQuorum(Quorum.NONE));
        assertThat(planner.next(set, WRITABLE, false, 15_000))
                .isEqualTo(new Step.Commit(new Change.SetVoters(1, Set.of("b", "c"), false)));
    }

    @Test
    void galeraWriter_outsideThePrimaryComponent_isKilledBeforeItsFailureIsReported() {
        use(Engine.GALERA, new Phase.Serving());

        assertThat(steps("a", DETACHED)).containsExactly(WAIT, KILL);
        assertThat(steps("a", STREAMING)).containsExactly(WAIT, KILL);
        assertThat(steps("a", UNAVAILABLE))
                .containsExactly(
                        WAIT,
                        report(
                                "a",
                                State.STREAMING,
                                ServerProblems.of(ServerProblem.Kind.NO_ANSWER)));
        assertThat(steps("a", STOPPED))
                .containsOnly(
                        new Step.Commit(new Change.PrimaryFailed(1, "its server has exited")));
    }

    @Test
    void galeraElection_syncedServer_takesOver_orStopsOnlyIfNoOtherCan() {
        use(Engine.GALERA, ELECTING);
        assertThat(steps("b", STREAMING)).containsOnly(new Step.Commit(new Change.Synced("b", 1)));

        setRequest("b", Request.CLONE);
        set = set.with(ELECTING.withFrozen("a", Position.START));
        assertThat(steps("b", STREAMING)).containsOnly(WAIT);
        setState("c", State.JOINING);
        assertThat(steps("b", STREAMING)).containsOnly(FREEZE);
        set = set.with(ELECTING);
        assertThat(steps("b", STREAMING)).containsOnly(WAIT);
    }

    @Test
    void galeraElection_unsyncedServer_losesItsRoute_andStopsAfterADelay() {
        use(Engine.GALERA, ELECTING);
        assertThat(steps("b", DETACHED))
                .containsOnly(report("b", State.JOINING, ServerProblems.NONE));
        assertThat(steps("b", UNAVAILABLE)).containsOnly(WAIT);

        setState("b", State.JOINING);
        assertThat(steps("b", DETACHED)).containsExactly(WAIT, FREEZE);
        assertThat(steps("b", STOPPED)).containsExactly(WAIT, FREEZE);
        setState("c", State.JOINING);
        assertThat(steps("b", STOPPED)).containsOnly(FREEZE);
    }

    @Test
    void galeraClone_beginsWithoutARoute_andOnlyOnceTheServerIsRecordedInTheComponent() {
        use(Engine.GALERA, new Phase.Serving());
        setRequest("b", Request.CLONE);
        assertThat(steps("b", UNAVAILABLE))
                .containsOnly(report("b", State.JOINING, ServerProblems.NONE));

        setState("b", State.JOINING);
        setState("c", State.JOINING);
        assertThat(steps("b", STREAMING))
                .containsExactly(
                        follow(false, Request.CLONE),
                        new Step.Commit(new Change.Completed("b", Request.CLONE)));
        assertThat(steps("c", STOPPED))
                .containsOnly(report("c", State.JOINING, ServerProblems.NONE));
    }

    @Test
    void galeraClone_fromBeforeAStandby_doesNotCompleteALaterRequest() {
        use(Engine.GALERA, new Phase.Serving());
        setRequest("b", Request.CLONE);
        Planner planner = Planner.of(Engine.GALERA, "b");
        planner.succeeded(follow(false, Request.CLONE), 0);
        planner.next(set.withEpoch(2, "remote", new Phase.Standby(7)), STREAMING, false, 0);

        assertThat(planner.next(set.withEpoch(8, "a", new Phase.Serving()), STREAMING, false, 0))
                .isEqualTo(
                        new Step.Commit(
                                new Change.Report("b", 8, State.JOINING, ServerProblems.NONE)));
    }

    @Test
    void galeraReplica_whoseDiskStalls_isReportedAndThenKilled() {
        use(Engine.GALERA, new Phase.Serving());
        Planner planner = Planner.of(Engine.GALERA, "b");
        ServerProblems problem = ServerProblems.of(ServerProblem.Kind.DISK_HANGS);
        assertThat(planner.next(set, STREAMING, true, 0))
                .isEqualTo(report("b", State.STOPPED, problem));

        set = set.withMember("b", it -> it.with(new Member.Status(State.STOPPED, 1, 1, problem)));
        assertThat(planner.next(set, STREAMING, true, 0)).isEqualTo(KILL);
    }

    @Test
    void galeraAdoption_stopsTheFirstWriterLast() {
        use(Engine.GALERA, new Phase.Initializing());
        setRequest("b", Request.ADOPT);
        assertThat(steps("a", WRITABLE)).containsOnly(WAIT);
        assertThat(steps("b", STREAMING)).containsOnly(new Step.Stop());
        assertThat(steps("b", STOPPED))
                .containsOnly(report("b", State.STOPPED, ServerProblems.NONE));

        setState("b", State.STOPPED);
        assertThat(steps("a", WRITABLE)).containsOnly(new Step.Initialize());
    }
}
