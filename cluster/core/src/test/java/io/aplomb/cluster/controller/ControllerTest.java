package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.Suspicion;
import io.aplomb.cluster.model.Element;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests one node's controller with unusual sequences of log entries and inputs. */
class ControllerTest {
    private static final long MINUTE_MS = 60_000;
    private static final OperationRequest START =
            new OperationRequest(
                    1,
                    7,
                    3,
                    "db",
                    new AgentName("ocf", "heartbeat", "Dummy"),
                    "start",
                    0,
                    20_000,
                    0,
                    Map.of(),
                    0,
                    "");

    private final Controller controller = new Controller("n1", "process 1", Map.of(), 0);
    private final List<Effect> effects = new ArrayList<>();
    private ClusterState state = ClusterState.initial(membership(1, Member.Kind.VOTER));
    private long nowMs = MINUTE_MS;
    private long wallMs = 1_700_000_000_000L;

    private static Membership membership(long generation, Member.Kind others) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            members.add(
                    new Member(
                            "n" + i,
                            i,
                            "id" + i,
                            i == 1 ? Member.Kind.VOTER : others,
                            List.of("192.0.2." + i),
                            5405,
                            5406));
        }
        return new Membership("test", "id", generation, members);
    }

    private void on(Input input) {
        Now now = new Now(nowMs * 1_000_000, wallMs, ZoneOffset.UTC);
        effects.addAll(controller.on(input, now));
    }

    /** Reports a watchdog that hears all peers, and that holds a lease once there is a session. */
    private void lease(Map<String, Suspicion> verdicts) {
        boolean joined = state.isUp("n1");
        LeaseStatus.OwnLease own =
                new LeaseStatus.OwnLease(
                        joined ? state.sessionId("n1") : 0,
                        joined ? LeasePhase.ACTIVE : LeasePhase.NONE,
                        joined,
                        0,
                        "");
        List<LeaseConfiguration> sent =
                effects.stream()
                        .filter(Effect.ConfigureLease.class::isInstance)
                        .map(effect -> ((Effect.ConfigureLease) effect).configuration())
                        .toList();
        LeaseStatus.Peer heard = new LeaseStatus.Peer(true, 0, 0);
        on(
                new Input.LeaseChanged(
                        new LeaseStatus(
                                sent.isEmpty() ? "" : sent.getLast().id(),
                                false,
                                own,
                                verdicts,
                                Map.of(),
                                Map.of("n2", heard, "n3", heard))));
    }

    private void commit(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command);
        state = applied.state();
        on(new Input.Applied(command, applied.reply(), state, 0));
    }

    /** Advances time with no other input. */
    private void advanceTime(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs += 50;
            wallMs += 50;
            on(new Input.Tick());
        }
    }

    private void joined() {
        on(new Input.Restored(state));
        on(new Input.Follows("n2", 1));
        commit(new Command.BecomeLeader("n2", 1));
        lease(Map.of());
        commit(up("n1"));
        lease(Map.of());
    }

    @Test
    void excludedNode_joinsOnlyAfterItsReturn() {
        on(new Input.Excluded(Map.of("n1", "its paths are faulty")));
        on(new Input.Restored(state));
        on(new Input.Follows("n2", 1));
        commit(new Command.BecomeLeader("n2", 1));
        lease(Map.of());
        advanceTime(MINUTE_MS);
        assertThat(submitted(Command.NodeUp.class)).isEmpty();

        on(new Input.Excluded(Map.of()));

        assertThat(submitted(Command.NodeUp.class)).hasSize(1);
    }

    private static Command.NodeUp up(String node) {
        return new Command.NodeUp(node, node.equals("n1") ? "process 1" : "1", Map.of(), 0);
    }

    private Command.DispatchOperations dispatch(String node) {
        PendingRequest request = new PendingRequest(node, state.sessionNumber(node), START, wallMs);
        return new Command.DispatchOperations(state.term(), List.of(request));
    }

    private <T extends Command> List<T> submitted(Class<T> kind) {
        return effects.stream()
                .filter(Effect.Submit.class::isInstance)
                .map(effect -> ((Effect.Submit) effect).command())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private long executed() {
        return effects.stream().filter(Effect.Execute.class::isInstance).count();
    }

    private static OperationResult successResult() {
        return new OperationResult(START, 1, 0, OperationResult.Status.DONE, "", 0, 1, 1, 1);
    }

    @Test
    void session_restoredFromSnapshot_executesItsRequests() {
        on(new Input.Restored(state));
        on(new Input.Follows("n2", 1));
        lease(Map.of());
        for (Command command : List.of(new Command.BecomeLeader("n2", 1), up("n1"))) {
            state = StateMachine.apply(state, command).state();
        }
        state = StateMachine.apply(state, dispatch("n1")).state();

        on(new Input.Restored(state));
        lease(Map.of());

        assertThat(executed()).isEqualTo(1);
    }

    @Test
    void session_committedTwice_repeatsNoRequest_andKeepsResults() {
        joined();
        commit(dispatch("n1"));
        on(new Input.Finished(successResult()));

        commit(up("n1"));

        assertThat(executed()).isEqualTo(1);
        on(new Input.NotCommitted(submitted(Command.RecordResults.class).getFirst(), "lost"));
        assertThat(submitted(Command.RecordResults.class)).hasSize(2);
    }

    @Test
    void results_appliedAfterTheirTimeout_doNotMultiplyTheCommands() {
        joined();
        commit(dispatch("n1"));
        on(new Input.Finished(successResult()));
        for (int i = 0; i < 2; i++) {
            advanceTime(5_000);
            on(new Input.NotCommitted(submitted(Command.RecordResults.class).getLast(), "slow"));
        }
        List<Command.RecordResults> copies = submitted(Command.RecordResults.class);
        assertThat(copies).hasSize(3);
        on(new Input.Finished(successResult()));
        effects.clear();

        commit(copies.get(0));
        commit(copies.get(1));
        on(new Input.NotCommitted(copies.get(2), "slow"));
        commit(copies.get(2));

        assertThat(submitted(Command.RecordResults.class))
                .extracting(Command.RecordResults::first)
                .containsExactly(copies.getFirst().first() + 1);
    }

    private void leads() {
        on(new Input.PeerUp("n2"));
        on(new Input.PeerUp("n3"));
        on(new Input.Leads(2));
        commit(new Command.BecomeLeader("n1", 2));
    }

    @Test
    void lostRevocation_isNotResubmitted_afterNodeReturns() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        leads();
        lease(Map.of("n3", new Suspicion(state.sessionId("n3"), Suspicion.Level.SILENT)));
        Command.RevokeSession revocation = submitted(Command.RevokeSession.class).getFirst();
        on(new Input.NotCommitted(revocation, "refused"));
        lease(Map.of());
        effects.clear();
        // Give the leader work whose commands are resubmitted.
        commit(new Command.RequestShutdown("n2", wallMs));

        advanceTime(10_000);

        assertThat(submitted(Command.NodeDown.class)).isNotEmpty();
        assertThat(submitted(Command.RevokeSession.class)).isEmpty();
    }

    /**
     * Log replay reveals late that the node had continued alone, when it has already joined and
     * become leader.
     */
    @Test
    void node_waitingForOtherMembers_shutsDownCleanly() {
        joined();
        leads();
        commit(new Command.ChangeMembership(null, membership(2, Member.Kind.LISTENER)));
        assertThat(controller.waitReason()).contains("nothing is started here");

        lease(Map.of());
        on(new Input.LeaveRequested());
        advanceTime(2_000);
        commit(submitted(Command.NodeDown.class).getFirst());

        assertThat(effects).anyMatch(Effect.Left.class::isInstance);
    }

    @Test
    void configuration_thatCrashesScheduler_leavesLeaderRunning() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        leads();
        Element nothing =
                Element.of("resources").withChild(Element.of("clone").with("id", "nothing-clone"));
        Element configuration = state.configuration().withChanged("resources", _ -> nothing);

        commit(new Command.ReplaceConfiguration(configuration, null, "test", "", 0));
        advanceTime(30_000);

        assertThat(effects)
                .filteredOn(Effect.Report.class::isInstance)
                .extracting(effect -> ((Effect.Report) effect).event())
                .anyMatch(event -> event.kind() == ClusterEvent.Kind.DEGRADED);
    }

    @Test
    void request_fromLeaderWithOtherClock_getsFullTimeout() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        commit(dispatch("n3"));
        wallMs += 24 * 60 * MINUTE_MS;

        leads();
        advanceTime(MINUTE_MS);

        assertThat(submitted(Command.ExpireOperation.class)).isEmpty();
        advanceTime(MINUTE_MS);
        assertThat(submitted(Command.ExpireOperation.class)).isNotEmpty();
    }

    @Test
    void request_whoseExpiryWasLost_eventuallyExpires() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        commit(dispatch("n3"));
        leads();
        advanceTime(2 * MINUTE_MS);
        Command.ExpireOperation first = submitted(Command.ExpireOperation.class).getFirst();
        on(new Input.NotCommitted(first, "refused"));
        effects.clear();

        advanceTime(1_000);

        Optional<Command.ExpireOperation> again =
                submitted(Command.ExpireOperation.class).stream().findFirst();
        assertThat(again).isPresent();
        commit(again.get());
        assertThat(state.pending()).isEmpty();
    }
}
