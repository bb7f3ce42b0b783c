package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.Decision;
import io.aplomb.cluster.schedule.Scheduler;
import io.aplomb.cluster.schedule.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leader-only logic: declares nodes lost, runs the scheduler and dispatches the resulting
 * operations. Apart from in-flight commands, all its state is replicated, so a new leader can
 * resume at any point. Not thread-safe.
 */
final class LeaderRole {

    /** Time after which an in-flight command is resubmitted. */
    private static final long RESUBMIT_NS = 5_000 * NS_PER_MS;

    /** A node that has not been seen this long after the start of the term is considered lost. */
    private static final long FIRST_CONTACT_TIMEOUT_NS = 1_000 * NS_PER_MS;

    /** How long to wait for nodes that start at the same time, if there are no fence devices. */
    private static final long START_GRACE_NS = 2_000 * NS_PER_MS;

    /** Interval for re-evaluating time-based conditions. */
    private static final long RECHECK_NS = 15_000 * NS_PER_MS;

    /**
     * After this many consecutive transitions that do not reach a stable state, the scheduler runs
     * at most once a second.
     */
    private static final int THROTTLE_AFTER_DECISIONS = 30;

    private static final long THROTTLE_INTERVAL_NS = 1_000 * NS_PER_MS;

    /** Time that a node has to report a result, in addition to the operation's timeout. */
    private static final long RESULT_GRACE_MS = 60_000;

    /** Maximum number of concurrent operations; {@code batch-limit} can lower it. */
    private static final int MAX_BATCH = 100;

    private final String self;
    private final long startNs;
    private final LeaseRevocations revocations = new LeaseRevocations();
    private final FencingCoordinator fencing;

    /** The in-flight commands and their submission times. */
    private final Map<Command, Long> inFlight = new HashMap<>();

    /**
     * When this leader started waiting for each request's result. The request's own timestamp may
     * come from another node's wall clock.
     */
    private final Map<OperationRequest.Id, Long> awaitedNs = new HashMap<>();

    /** Nodes that an operator confirmed as down, which are not waited for. */
    private final Set<String> confirmedOff = new HashSet<>();

    /** Nodes that a device is fencing, with their session numbers when fencing started. */
    private final Map<String, Long> fencedSessions = new HashMap<>();

    private long term = -1;
    private boolean elected;
    private boolean established;
    private long establishedNs;
    private long transitions;
    private @Nullable Transition transition;
    private boolean dirty;
    private long decidedNs;
    private int decisions;

    LeaderRole(String self, long startNs) {
        this.self = self;
        this.startNs = startNs;
        this.fencing = new FencingCoordinator(self);
    }

    /** Returns the term that this node won, or a negative value if it is not the leader. */
    long electedTerm() {
        return elected ? term : -1;
    }

    boolean isEstablished() {
        return established;
    }

    /** Returns whether work is due soon. */
    boolean isBusy() {
        return elected && (!established || dirty || transition != null || !inFlight.isEmpty());
    }

    void elected(long newTerm, @Nullable ClusterState state, Now now, List<Effect> effects) {
        stepDown();
        term = newTerm;
        elected = true;
        if (state != null) {
            submit(becomeLeaderCommand(state), now, effects);
        }
    }

    private Command becomeLeaderCommand(ClusterState state) {
        return new Command.BecomeLeader(self, term, state.term() == 0 ? state.membership() : null);
    }

    void stepDown() {
        elected = false;
        established = false;
        transition = null;
        inFlight.clear();
        awaitedNs.clear();
        revocations.clear();
        fencing.clear();
    }

    void restored(Now now) {
        dirty = true;
        decidedNs = now.monotonicNs();
    }

    void received(String from, NodeMessage.RevocationAck ack, Now now) {
        revocations.record(from, ack, now.monotonicNs());
    }

    void notCommitted(Command command, Now now) {
        // Resubmit soon, if the command is still needed.
        inFlight.computeIfPresent(
                command, (_, _) -> now.monotonicNs() - RESUBMIT_NS + 100 * NS_PER_MS);
    }

    void fencingFinished(FencingRecord record, Now now, List<Effect> effects) {
        Long session = fencedSessions.remove(record.target());
        if (elected && session != null) {
            submit(new Command.RecordFencing(record, session), now, effects);
        }
    }

    /** Updates the in-flight commands and the current transition after a command is committed. */
    void applied(Command command, Reply reply, ClusterState state, Now now, List<Effect> effects) {
        inFlight.remove(command);
        if (!elected) {
            return;
        }
        if (reply instanceof Reply.Refused) {
            refused(command);
            return;
        }
        switch (command) {
            case Command.BecomeLeader become -> {
                if (become.term() == term) {
                    established = true;
                    establishedNs = now.monotonicNs();
                    invalidate();
                }
            }
            case Command.RecordResults results -> results.results().forEach(this::result);
            case Command.ExpireOperation expire -> onUnexpectedResult(expire.request());
            case Command.NodeDown down -> {
                boolean asked =
                        current()
                                .done(
                                        step ->
                                                step.kind() == Step.Kind.SHUTDOWN
                                                        && down.node().equals(step.node()));
                if (!asked) {
                    current()
                            .failed(
                                    step ->
                                            step.kind() == Step.Kind.OPERATION
                                                    && down.node().equals(step.node()));
                }
                invalidate();
            }
            case Command.RecordFencing record -> fencingRecorded(record.fencing(), now);
            case Command.NodeUp up -> {
                confirmedOff.remove(up.node());
                if (fencing.nodeRejoined(up.node())) {
                    failed(Step.Kind.FENCE, up.node());
                }
                decisions = 0;
                invalidate();
            }
            case Command.ClearFailures clear ->
                    completeStep(Step.Kind.CLEAR_FAILURES, clear.resource(), clear.node());
            case Command.ForgetResource forget ->
                    completeStep(Step.Kind.FORGET, forget.resource(), forget.node());
            case Command.DispatchOperations dispatched ->
                    dispatched.requests().stream()
                            .filter(request -> isInCurrentTransition(request.request()))
                            .forEach(request -> current().committed(request.request().step()));
            case Command.PutDocument _,
                    Command.RevokeSession _,
                    Command.AlertsDelivered _,
                    Command.AnnounceVersions _ -> {
                // These are already handled, or do not affect placement.
            }
            case Command.ReplaceConfiguration _,
                    Command.ChangeMembership _,
                    Command.RequestShutdown _,
                    Command.SetAttribute _,
                    Command.CleanUp _,
                    Command.SetTicket _ -> {
                decisions = 0;
                invalidate();
            }
        }
    }

    /** Fails the step that submitted a refused command, whatever the reason. */
    private void refused(Command command) {
        switch (command) {
            case Command.DispatchOperations dispatched ->
                    dispatched.requests().stream()
                            .filter(request -> isInCurrentTransition(request.request()))
                            .forEach(request -> current().failed(request.request().step()));
            case Command.RecordFencing record -> {
                String target = record.fencing().target();
                fencing.cancel(target);
                failed(Step.Kind.FENCE, target);
            }
            case Command.NodeDown down -> failed(Step.Kind.SHUTDOWN, down.node());
            case Command.ClearFailures clear -> failed(Step.Kind.CLEAR_FAILURES, clear.node());
            case Command.ForgetResource forget -> failed(Step.Kind.FORGET, forget.node());
            case Command.RevokeSession _ -> {
                // The session has already ended, which is handled elsewhere.
                return;
            }
            default -> {
                // No step waits for this command.
            }
        }
        invalidate();
    }

    private void failed(Step.Kind what, String node) {
        current().failed(step -> step.kind() == what && node.equals(step.node()));
    }

    private boolean isInCurrentTransition(OperationRequest request) {
        return request.term() == term && request.transition() == current().number();
    }

    private Transition current() {
        Transition now = transition;
        return now == null ? new Transition(-1, List.of()) : now;
    }

    /** Aborts the current transition and schedules a new decision. */
    private void invalidate() {
        dirty = true;
        current().abort();
    }

    private void result(OperationResult result) {
        OperationRequest request = result.request();
        if (result.status() == OperationResult.Status.CANCELLED) {
            // A cancellation is intentional, so it matters only if a step is waiting for the
            // result.
            if (isInCurrentTransition(request)) {
                current().failed(request.step());
            }
        } else if (!isInCurrentTransition(request)) {
            invalidate();
        } else if (!result.succeeded()) {
            onUnexpectedResult(request);
        } else if (!current().done(request.step())) {
            // A recurring operation returned to its expected result.
            invalidate();
        }
    }

    private void onUnexpectedResult(OperationRequest request) {
        if (isInCurrentTransition(request)) {
            current().failed(request.step());
        }
        invalidate();
    }

    private void completeStep(Step.Kind what, String resource, String node) {
        boolean inTransition =
                current()
                        .done(
                                step ->
                                        step.kind() == what
                                                && step.resource().equals(resource)
                                                && node.equals(step.node()));
        if (!inTransition) {
            invalidate();
        }
    }

    private void fencingRecorded(FencingRecord record, Now now) {
        fencing.recorded(record, now);
        if (record.succeeded() && record.device().equals(FencingRecord.HUMAN)) {
            confirmedOff.add(record.target());
        }
        if (record.succeeded()) {
            boolean inTransition =
                    current()
                            .done(
                                    step ->
                                            step.kind() == Step.Kind.FENCE
                                                    && record.target().equals(step.node()));
            if (!inTransition) {
                invalidate();
            }
        } else {
            failed(Step.Kind.FENCE, record.target());
            invalidate();
        }
    }

    /** Runs one duty cycle. */
    void work(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        if (!elected) {
            return;
        }
        resubmitStale(now, effects);
        if (!established) {
            submit(becomeLeaderCommand(state), now, effects);
            return;
        }
        watchNodes(state, peers, now, effects);
        expireOperations(state, now, effects);
        if (now.monotonicNs() - decidedNs > RECHECK_NS && transition == null) {
            dirty = true;
        }
        advance(state, peers, now, effects);
    }

    private void watchNodes(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        Set<String> voters = new HashSet<>();
        state.membership().members().stream()
                .filter(Member::votes)
                .forEach(member -> voters.add(member.name()));
        for (Map.Entry<String, NodeSession> each : state.sessions().entrySet()) {
            String node = each.getKey();
            NodeSession session = each.getValue();
            boolean fencingByLease = fencing.isFencingByLease(node);
            if (!session.up()) {
                continue;
            }
            Controller.Peer peer = peers.get(node);
            boolean lost = fencingByLease || (!node.equals(self) && isLost(peer, now));
            if (lost != session.withRevoked()) {
                submit(new Command.RevokeSession(node, session.number(), lost), now, effects);
            } else if (lost
                    && hasExpired(revocations.expiryNs(node, session, voters), state, now)) {
                String cause = fencingByLease ? "it is scheduled for fencing" : lossCause(peer);
                submit(
                        new Command.NodeDown(node, session.number(), false, cause, now.wallMs()),
                        now,
                        effects);
            }
        }
    }

    private boolean isLost(Controller.@Nullable Peer peer, Now now) {
        return peer == null
                ? now.monotonicNs() - establishedNs > FIRST_CONTACT_TIMEOUT_NS
                : !peer.up();
    }

    private static boolean hasExpired(long leaseNs, ClusterState state, Now now) {
        return leaseNs != LeaseRevocations.NEVER_NS
                && leaseNs + LeaseSettings.of(state).marginNs() <= now.monotonicNs();
    }

    private static String lossCause(Controller.@Nullable Peer peer) {
        Input.Loss cause = peer == null ? null : peer.cause();
        if (cause == null) {
            return "no heartbeat was received from it";
        }
        return switch (cause) {
            case PROCESS_DEATH -> "its process is dead";
            case SILENCE -> "it is not responding";
            case GOODBYE -> "it announced its shutdown";
        };
    }

    private void expireOperations(ClusterState state, Now now, List<Effect> effects) {
        Set<OperationRequest.Id> pending = new HashSet<>();
        for (PendingRequest each : state.pending()) {
            OperationRequest request = each.request();
            pending.add(request.id());
            long sinceNs = awaitedNs.computeIfAbsent(request.id(), _ -> now.monotonicNs());
            long waitMs = request.timeoutMs() + request.startDelayMs() + RESULT_GRACE_MS;
            if (now.monotonicNs() - sinceNs > waitMs * NS_PER_MS) {
                submit(
                        new Command.ExpireOperation(each.node(), request, now.wallMs()),
                        now,
                        effects);
            }
        }
        awaitedNs.keySet().retainAll(pending);
    }

    private void advance(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        if (transition != null) {
            // The end of a session discards its pending requests.
            transition.failLost(
                    step ->
                            state.pending().stream()
                                    .anyMatch(
                                            pending ->
                                                    isInCurrentTransition(pending.request())
                                                            && pending.request().step()
                                                                    == step.id()));
        }
        if (transition != null && transition.isFinished()) {
            // Run the scheduler once more to verify that nothing is left. A transition that could
            // not start stays blocked until something changes.
            dirty = dirty || transition.wasStarted();
            transition = null;
        }
        if (transition == null && dirty && mayDecide(state, peers, now)) {
            decide(state, now, effects);
        }
        if (transition != null) {
            dispatch(transition, state, now, effects);
        }
    }

    private boolean mayDecide(ClusterState state, Map<String, Controller.Peer> peers, Now now) {
        if (!state.pending().isEmpty() || !fencing.maySchedule(now)) {
            return false;
        }
        if (decisions > THROTTLE_AFTER_DECISIONS
                && now.monotonicNs() - decidedNs < THROTTLE_INTERVAL_NS) {
            return false;
        }
        return now.monotonicNs() - startNs > startupGraceNs(state)
                || state.membership().members().stream()
                        .filter(Member::runsResources)
                        .noneMatch(member -> mayBeStarting(member.name(), state, peers));
    }

    /** Returns whether a node may still be starting. A node that was seen and then lost is not. */
    private boolean mayBeStarting(
            String node, ClusterState state, Map<String, Controller.Peer> peers) {
        Controller.Peer peer = peers.get(node);
        return !state.isUp(node) && !confirmedOff.contains(node) && (peer == null || peer.up());
    }

    /**
     * Returns how long to wait for nodes that start at the same time as this one, in nanoseconds.
     */
    private static long startupGraceNs(ClusterState state) {
        String wanted = state.property("dc-deadtime");
        if (wanted != null) {
            return Math.max(0, io.aplomb.base.time.Intervals.millis(wanted)) * NS_PER_MS;
        }
        return FencingCoordinator.hasDevices(state) ? 20_000 * NS_PER_MS : START_GRACE_NS;
    }

    private void decide(ClusterState state, Now now, List<Effect> effects) {
        dirty = false;
        decidedNs = now.monotonicNs();
        Decision decision;
        try {
            decision = Scheduler.decide(state.cib(), now.time());
        } catch (RuntimeException | StackOverflowError defect) {
            // Another leader would fail in the same way, so leave the resources as they are.
            String what = "nothing is started or moved until the configuration changes: ";
            report(ClusterEvent.Kind.DEGRADED, what + defect, now, effects);
            return;
        }
        List<Step> steps = decision.steps();
        if (steps.isEmpty()) {
            decisions = 0;
            return;
        }
        decisions++;
        transitions++;
        transition = new Transition(transitions, steps);
        report(ClusterEvent.Kind.DECISION, decision.summary().strip(), now, effects);
    }

    private static void report(ClusterEvent.Kind kind, String text, Now now, List<Effect> effects) {
        effects.add(
                new Effect.Report(
                        new ClusterEvent(kind, now.wallMs(), now.monotonicNs(), "", "", text)));
    }

    private void dispatch(Transition of, ClusterState state, Now now, List<Effect> effects) {
        int capacity = batchLimit(state) - of.inFlightCount();
        List<PendingRequest> requests = new ArrayList<>();
        for (Step step : of.take(Math.max(0, capacity))) {
            String node = step.node();
            if (node == null) {
                of.failed(step.id());
                continue;
            }
            switch (step.kind()) {
                case PSEUDO ->
                        throw new IllegalStateException("a pseudo-action cannot be dispatched");
                case OPERATION -> {
                    NodeSession session = state.session(node);
                    if (session == null || !session.up()) {
                        of.failed(step.id());
                        dirty = true;
                    } else {
                        requests.add(
                                new PendingRequest(
                                        node,
                                        session.number(),
                                        request(of.number(), step),
                                        now.wallMs()));
                    }
                }
                case FENCE -> {
                    List<Effect> wanted = new ArrayList<>();
                    fencing.fence(step, node, state, now, wanted);
                    fence(wanted, state, now, effects);
                }
                case SHUTDOWN -> {
                    NodeSession session = state.session(node);
                    if (session != null && session.up()) {
                        submit(
                                new Command.NodeDown(
                                        node,
                                        session.number(),
                                        true,
                                        "it shut down cleanly",
                                        now.wallMs()),
                                now,
                                effects);
                    }
                }
                case CLEAR_FAILURES ->
                        submit(new Command.ClearFailures(step.resource(), node), now, effects);
                case FORGET ->
                        submit(new Command.ForgetResource(node, step.resource()), now, effects);
            }
        }
        if (!requests.isEmpty()) {
            submit(new Command.DispatchOperations(term, requests), now, effects);
        }
        List<Effect> wanted = new ArrayList<>();
        fencing.work(state, now, wanted);
        fence(wanted, state, now, effects);
    }

    private void fence(List<Effect> wanted, ClusterState state, Now now, List<Effect> effects) {
        for (Effect effect : wanted) {
            if (effect instanceof Effect.Submit record) {
                submit(record.command(), now, effects);
            } else {
                if (effect instanceof Effect.Fence fence) {
                    fencedSessions.put(fence.target(), state.sessionNumber(fence.target()));
                }
                effects.add(effect);
            }
        }
    }

    private OperationRequest request(long number, Step step) {
        return new OperationRequest(
                term,
                number,
                step.id(),
                step.resource(),
                new AgentName(step.standard(), step.provider(), step.type()),
                step.task(),
                step.intervalMs(),
                step.timeoutMs() > 0 ? step.timeoutMs() : 20_000,
                step.startDelayMs(),
                step.parameters(),
                step.expectedRc(),
                step.digest());
    }

    private static int batchLimit(ClusterState state) {
        long wanted = Cibs.number(state.property("batch-limit"));
        return wanted > 0 ? (int) Math.min(wanted, MAX_BATCH) : MAX_BATCH;
    }

    /**
     * Handles commands that have been in flight too long. Those that a step waits for are
     * resubmitted; the others are dropped, and are submitted again if still needed.
     */
    private void resubmitStale(Now now, List<Effect> effects) {
        var all = inFlight.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Command, Long> each = all.next();
            if (now.monotonicNs() - each.getValue() <= RESUBMIT_NS) {
                continue;
            }
            if (transition != null && isAwaitedByStep(each.getKey())) {
                each.setValue(now.monotonicNs());
                effects.add(new Effect.Submit(each.getKey()));
            } else {
                all.remove();
            }
        }
    }

    private static boolean isAwaitedByStep(Command command) {
        return command instanceof Command.DispatchOperations
                || command instanceof Command.RecordFencing
                || command instanceof Command.ClearFailures
                || command instanceof Command.ForgetResource
                || (command instanceof Command.NodeDown down && down.clean());
    }

    private void submit(Command command, Now now, List<Effect> effects) {
        if (inFlight.keySet().stream().noneMatch(other -> isSame(other, command))) {
            inFlight.put(command, now.monotonicNs());
            effects.add(new Effect.Submit(command));
        }
    }

    /** Returns whether two commands are equal, ignoring their timestamps. */
    private static boolean isSame(Command one, Command other) {
        return switch (one) {
            case Command.NodeDown down ->
                    other instanceof Command.NodeDown same
                            && same.node().equals(down.node())
                            && same.session() == down.session()
                            && same.clean() == down.clean();
            case Command.ExpireOperation expire ->
                    other instanceof Command.ExpireOperation same
                            && same.request().id().equals(expire.request().id());
            default -> one.equals(other);
        };
    }

    /** Returns the resources section, which contains the fence devices. */
    static Element resources(ClusterState state) {
        return state.configuration().childOrEmpty("resources");
    }
}
