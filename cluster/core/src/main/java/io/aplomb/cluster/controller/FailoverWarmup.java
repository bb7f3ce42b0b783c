package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.Suspicion;
import io.aplomb.cluster.model.Element;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Warms up the failover path at startup by simulating leader loss in an in-memory three-node
 * cluster. This keeps class loading and JIT compilation (tens of milliseconds) out of the first
 * real failover. Has no side effects.
 */
public final class FailoverWarmup {
    private static final long STEP_MS = 10;
    private static final long START_MS = 60_000;
    private static final int MAX_STEPS = 500;

    /** Enough steps for the lease margin to pass. */
    private static final int QUIET_STEPS = 20;

    private static final String HERE = "here";
    private static final String DEAD = "dead";
    private static final String OTHER = "other";
    private static final AgentName AGENT = new AgentName("ocf", "heartbeat", "IPaddr2");

    private final Controller controller;
    private final Queue<Input> inputs = new ArrayDeque<>();
    private final List<OperationRequest> executed = new ArrayList<>();
    private ClusterState state;
    private long nowMs = START_MS;
    private long calls;
    private LeaseConfiguration configuration = LeaseConfiguration.NONE;
    private Map<String, Suspicion> verdicts = Map.of();

    private FailoverWarmup() {
        state = ClusterState.initial(membership());
        controller = new Controller(HERE, "1", Map.of(), 0);
    }

    /** Runs the simulation once and returns the operations that the local node executed. */
    public static List<OperationRequest> run() {
        FailoverWarmup warmup = new FailoverWarmup();
        warmup.assemble();
        warmup.takeOver();
        return List.copyOf(warmup.executed);
    }

    private static Membership membership() {
        List<Member> members = new ArrayList<>();
        for (String name : List.of(HERE, DEAD, OTHER)) {
            int number = members.size() + 1;
            members.add(
                    new Member(
                            name,
                            number,
                            name,
                            Member.Kind.VOTER,
                            List.of("192.0.2." + number),
                            1,
                            1));
        }
        return new Membership("warmup", "warmup", 1, members);
    }

    /** Builds a cluster in which the node that will fail is the leader and runs the resource. */
    private void assemble() {
        inputs.add(new Input.Restored(state));
        inputs.add(status(LeaseConfiguration.NONE));
        inputs.add(new Input.PeerUp(DEAD));
        inputs.add(new Input.PeerUp(OTHER));
        inputs.add(new Input.Follows(DEAD, 1));
        commit(new Command.BecomeLeader(DEAD, 1));
        commit(new Command.NodeUp(DEAD, "1", Map.of(), nowMs));
        commit(new Command.NodeUp(OTHER, "1", Map.of(), nowMs));
        commit(new Command.ReplaceConfiguration(configuration(), null, "", "", nowMs));
        settle();
        OperationRequest start =
                new OperationRequest(1, 1, 1, "vip", AGENT, "start", 0, 20_000, 0, Map.of(), 0, "");
        commit(new Command.RecordResults(DEAD, 1, 1, List.of(result(start)), nowMs));
        settle();
    }

    private Element configuration() {
        Element operations =
                Element.of("operations")
                        .withChild(
                                Element.of("op")
                                        .with("id", "m")
                                        .with("name", "monitor")
                                        .with("interval", "10s"));
        Element resource =
                Element.of("primitive")
                        .with("id", "vip")
                        .with("class", "ocf")
                        .with("provider", "heartbeat")
                        .with("type", "IPaddr2")
                        .withChild(operations);
        return state.configuration()
                .withChanged("resources", section -> section.withChild(resource));
    }

    private void takeOver() {
        verdicts = Map.of(DEAD, new Suspicion(state.sessionId(DEAD), Suspicion.Level.SILENT));
        inputs.add(status(configuration));
        inputs.add(new Input.Follows(null, 2));
        inputs.add(new Input.Leads(2));
        settle();
    }

    /** Runs the controller until it is idle. */
    private void settle() {
        int quiet = 0;
        for (int step = 0; step < MAX_STEPS && quiet < QUIET_STEPS; step++) {
            Input next = inputs.poll();
            quiet = next == null ? quiet + 1 : 0;
            nowMs += STEP_MS;
            Now now = new Now(nowMs * 1_000_000, nowMs, ZoneOffset.UTC);
            controller.on(next == null ? new Input.Tick() : next, now).forEach(this::perform);
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Submit submit -> commit(submit.command());
            case Effect.Execute execute -> {
                executed.add(execute.request());
                inputs.add(new Input.Finished(result(execute.request())));
            }
            case Effect.ConfigureLease configure -> inputs.add(status(configure.configuration()));
            case Effect.Send send when send.message() instanceof NodeMessage.RevocationAck -> {
                inputs.add(new Input.Received(HERE, send.message()));
                inputs.add(new Input.Received(OTHER, send.message()));
            }
            default -> {
                // Irrelevant to the warm-up.
            }
        }
    }

    /** Simulates the watchdog's answer to a configuration. */
    private Input status(LeaseConfiguration next) {
        configuration = next;
        boolean joined = next.ownSession() != 0;
        LeaseConfiguration.Session dead = next.sessions().get(DEAD);
        LeaseStatus.Peer heard = new LeaseStatus.Peer(true, 0, 0);
        return new Input.LeaseChanged(
                new LeaseStatus(
                        next.id(),
                        false,
                        new LeaseStatus.OwnLease(
                                next.ownSession(),
                                joined ? LeasePhase.ACTIVE : LeasePhase.NONE,
                                joined,
                                0,
                                ""),
                        verdicts,
                        dead == null || dead.revocation() == 0
                                ? Map.of()
                                : Map.of(
                                        DEAD,
                                        new LeaseStatus.Revocation(
                                                dead.id(), dead.revocation(), 0)),
                        Map.of(DEAD, heard, OTHER, heard)));
    }

    /** Encodes, decodes and applies a command, as the real log does. */
    private void commit(Command command) {
        Command read = CommandCodec.decode(CommandCodec.encode(command));
        StateMachine.Applied applied = StateMachine.apply(state, read);
        state = applied.state();
        inputs.add(new Input.Applied(read, applied.reply(), state, nowMs));
        if (read instanceof Command.DispatchOperations dispatch) {
            dispatch.requests().stream()
                    .filter(request -> !request.node().equals(HERE))
                    .forEach(this::simulateResult);
        }
    }

    /** Simulates another node's result for a request. */
    private void simulateResult(PendingRequest pending) {
        NodeSession session = state.session(pending.node());
        if (session != null) {
            commit(
                    new Command.RecordResults(
                            pending.node(),
                            session.number(),
                            session.lastResult() + 1,
                            List.of(result(pending.request())),
                            nowMs));
        }
    }

    private OperationResult result(OperationRequest request) {
        long nowS = nowMs / 1000;
        return new OperationResult(
                request,
                ++calls,
                request.isProbe() ? 7 : 0,
                OperationResult.Status.DONE,
                "",
                0,
                1,
                nowS,
                nowS);
    }
}
