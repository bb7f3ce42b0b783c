package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final OperationOrder START =
            new OperationOrder(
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

    private void commit(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command);
        state = applied.state();
        on(new Input.Applied(command, applied.reply(), state, 0));
    }

    /** Advances time with no other input. */
    private void pass(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs += 50;
            wallMs += 50;
            on(new Input.Tick());
        }
    }

    private void joined() {
        on(new Input.Restored(state));
        on(new Input.Follows("n2", 1));
        commit(new Command.TakeOffice("n2", 1));
        on(new Input.LeaseHeld());
        commit(up("n1"));
    }

    private static Command.NodeUp up(String node) {
        return new Command.NodeUp(node, node.equals("n1") ? "process 1" : "1", Map.of(), 0);
    }

    private Command.GiveOrders orders(String node) {
        PendingOrder order = new PendingOrder(node, state.sessionNumber(node), START, wallMs);
        return new Command.GiveOrders(state.term(), List.of(order));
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

    private static OperationResult well() {
        return new OperationResult(START, 1, 0, OperationResult.Status.DONE, "", 0, 1, 1, 1);
    }

    @Test
    void session_thatCameWithASnapshot_isCarriedOut() {
        on(new Input.Restored(state));
        on(new Input.Follows("n2", 1));
        on(new Input.LeaseHeld());
        for (Command command : List.of(new Command.TakeOffice("n2", 1), up("n1"))) {
            state = StateMachine.apply(state, command).state();
        }
        state = StateMachine.apply(state, orders("n1")).state();

        on(new Input.Restored(state));

        assertThat(executed()).isEqualTo(1);
    }

    @Test
    void session_thatIsCommittedTwice_beginsNoOrderAgainAndKeepsItsResults() {
        joined();
        commit(orders("n1"));
        on(new Input.Finished(well()));

        commit(up("n1"));

        assertThat(executed()).isEqualTo(1);
        on(new Input.NotCommitted(submitted(Command.RecordResults.class).getFirst(), "lost"));
        assertThat(submitted(Command.RecordResults.class)).hasSize(2);
    }

    private void leads() {
        on(new Input.PeerUp("n2"));
        on(new Input.PeerUp("n3"));
        on(new Input.Leads(2));
        commit(new Command.TakeOffice("n1", 2));
    }

    @Test
    void bar_thatWasLost_isNotGivenAgain_whenTheNodeIsBack() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        leads();
        on(new Input.PeerDown("n3", Input.Loss.SILENCE));
        Command.BarSession bar = submitted(Command.BarSession.class).getFirst();
        on(new Input.NotCommitted(bar, "refused"));
        on(new Input.PeerUp("n3"));
        effects.clear();
        // Give the leader work whose commands are resubmitted.
        commit(new Command.RequestShutdown("n2", wallMs));

        pass(10_000);

        assertThat(submitted(Command.NodeDown.class)).isNotEmpty();
        assertThat(submitted(Command.BarSession.class)).isEmpty();
    }

    /** Log replay reveals late that the node had continued alone, when it has already joined and become leader. */
    @Test
    void node_thatWaitsForTheOthers_leavesInOrder() {
        joined();
        leads();
        commit(new Command.ChangeMembership(null, membership(2, Member.Kind.LISTENER)));
        assertThat(controller.waiting()).contains("nothing is started here");

        on(new Input.LeaveRequested());
        pass(2_000);
        commit(submitted(Command.NodeDown.class).getFirst());

        assertThat(effects).anyMatch(Effect.Left.class::isInstance);
    }

    @Test
    void configuration_thatTheSchedulerFailsAt_leavesTheLeaderAlive() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        leads();
        Element nothing =
                Cibs.element("resources").withChild(Cibs.element("clone", "id", "nothing-clone"));
        Element configuration =
                state.configuration()
                        .withChanged(each -> each.is("resources"), nothing, _ -> nothing);

        commit(new Command.ReplaceConfiguration(configuration, null, "test", "", 0));
        pass(30_000);

        assertThat(effects)
                .filteredOn(Effect.Report.class::isInstance)
                .extracting(effect -> ((Effect.Report) effect).event())
                .anyMatch(event -> event.kind() == ClusterEvent.Kind.DEGRADED);
    }

    @Test
    void order_ofALeaderWithAnotherClock_isGivenItsTime() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        commit(orders("n3"));
        wallMs += 24 * 60 * MINUTE_MS;

        leads();
        pass(MINUTE_MS);

        assertThat(submitted(Command.ExpireOrder.class)).isEmpty();
        pass(MINUTE_MS);
        assertThat(submitted(Command.ExpireOrder.class)).isNotEmpty();
    }

    @Test
    void order_whoseExpiryWasLost_expiresAfterAll() {
        joined();
        commit(up("n2"));
        commit(up("n3"));
        commit(orders("n3"));
        leads();
        pass(2 * MINUTE_MS);
        Command.ExpireOrder first = submitted(Command.ExpireOrder.class).getFirst();
        on(new Input.NotCommitted(first, "refused"));
        effects.clear();

        pass(1_000);

        Optional<Command.ExpireOrder> again =
                submitted(Command.ExpireOrder.class).stream().findFirst();
        assertThat(again).isPresent();
        commit(again.get());
        assertThat(state.pending()).isEmpty();
    }
}
