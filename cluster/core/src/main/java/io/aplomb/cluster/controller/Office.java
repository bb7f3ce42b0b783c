package io.aplomb.cluster.controller;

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

/** Leader-only logic: declares nodes lost, runs the scheduler and dispatches the resulting operations. Apart from in-flight commands, all its state is replicated, so a new leader can resume at any point. Not thread-safe. */
final class Office {
    private static final long MILLISECOND_NS = 1_000_000;

    /** Time after which an in-flight command is resubmitted. */
    private static final long LOST_NS = 5_000 * MILLISECOND_NS;

    /** A node that has not been seen this long after the start of the term is considered lost. */
    private static final long FIRST_SIGHT_NS = 1_000 * MILLISECOND_NS;

    /** How long to wait for nodes that start at the same time, if there are no fence devices. */
    private static final long START_GRACE_NS = 2_000 * MILLISECOND_NS;

    /** Interval for re-evaluating time-based conditions. */
    private static final long RECHECK_NS = 15_000 * MILLISECOND_NS;

    /** After this many consecutive transitions that do not reach a stable state, the scheduler runs at most once a second. */
    private static final int MANY_DECISIONS = 30;

    private static final long SLOW_NS = 1_000 * MILLISECOND_NS;

    /** Time that a node has to report a result, in addition to the operation's timeout. */
    private static final long ANSWER_MS = 60_000;

    /** Maximum number of concurrent operations; {@code batch-limit} can lower it. */
    private static final int BATCH = 100;

    private final String self;
    private final long startNs;
    private final Bars bars = new Bars();
    private final FencingDesk fencing;

    /** The in-flight commands and their submission times. */
    private final Map<Command, Long> underWay = new HashMap<>();

    /** When this leader started waiting for each request's result. The request's own timestamp may come from another node's wall clock. */
    private final Map<OperationOrder.Id, Long> awaitedNs = new HashMap<>();

    /** Nodes that an operator confirmed as down, which are not waited for. */
    private final Set<String> confirmedOff = new HashSet<>();

    /** Nodes that a device is fencing, with their session numbers when fencing started. */
    private final Map<String, Long> fencedSessions = new HashMap<>();

    private long term = -1;
    private boolean elected;
    private boolean taken;
    private long takenNs;
    private long transitions;
    private @Nullable Transition transition;
    private boolean dirty;
    private long decidedNs;
    private int decisions;

    Office(String self, long startNs) {
        this.self = self;
        this.startNs = startNs;
        this.fencing = new FencingDesk(self);
    }

    /** Returns the term that this node won, or a negative value if it is not the leader. */
    long electedTerm() {
        return elected ? term : -1;
    }

    boolean isTaken() {
        return taken;
    }

    /** Returns whether work is due soon. */
    boolean isBusy() {
        return elected && (!taken || dirty || transition != null || !underWay.isEmpty());
    }

    void elected(long newTerm, @Nullable ClusterState state, Now now, List<Effect> effects) {
        lost();
        term = newTerm;
        elected = true;
        if (state != null) {
            submit(taking(state), now, effects);
        }
    }

    private Command taking(ClusterState state) {
        return new Command.TakeOffice(self, term, state.term() == 0 ? state.membership() : null);
    }

    void lost() {
        elected = false;
        taken = false;
        transition = null;
        underWay.clear();
        awaitedNs.clear();
        bars.clear();
        fencing.clear();
    }

    void restored(Now now) {
        dirty = true;
        decidedNs = now.monotonicNs();
    }

    void received(String from, Message.Barred barred, Now now) {
        bars.tell(from, barred, now.monotonicNs());
    }

    void notCommitted(Command command, Now now) {
        // Resubmit soon, if the command is still needed.
        underWay.computeIfPresent(
                command, (_, _) -> now.monotonicNs() - LOST_NS + 100 * MILLISECOND_NS);
    }

    void fencingFinished(FencingRecord record, Now now, List<Effect> effects) {
        Long session = fencedSessions.remove(record.target());
        if (elected && session != null) {
            submit(new Command.RecordFencing(record, session), now, effects);
        }
    }

    /** Updates the in-flight commands and the current transition after a command is committed. */
    void applied(Command command, Reply reply, ClusterState state, Now now, List<Effect> effects) {
        underWay.remove(command);
        if (!elected) {
            return;
        }
        if (reply instanceof Reply.Refused) {
            refused(command);
            return;
        }
        switch (command) {
            case Command.TakeOffice office -> {
                if (office.term() == term) {
                    taken = true;
                    takenNs = now.monotonicNs();
                    changed();
                }
            }
            case Command.RecordResults results -> results.results().forEach(this::result);
            case Command.ExpireOrder expire -> unexpected(expire.order());
            case Command.NodeDown down -> {
                boolean asked =
                        current()
                                .done(
                                        step ->
                                                step.what() == Step.What.SHUTDOWN
                                                        && down.node().equals(step.node()));
                if (!asked) {
                    current()
                            .failed(
                                    step ->
                                            step.what() == Step.What.OPERATION
                                                    && down.node().equals(step.node()));
                }
                changed();
            }
            case Command.RecordFencing record -> fencingRecorded(record.fencing(), now);
            case Command.NodeUp up -> {
                confirmedOff.remove(up.node());
                if (fencing.returned(up.node())) {
                    failed(Step.What.FENCE, up.node());
                }
                decisions = 0;
                changed();
            }
            case Command.ClearFailures clear ->
                    expected(Step.What.CLEAR_FAILURES, clear.resource(), clear.node());
            case Command.ForgetResource forget ->
                    expected(Step.What.FORGET, forget.resource(), forget.node());
            case Command.GiveOrders give ->
                    give.orders().stream()
                            .filter(order -> isOurs(order.order()))
                            .forEach(order -> current().committed(order.order().step()));
            case Command.PutDocument _, Command.BarSession _, Command.AlertsTold _ -> {
                // These are already handled, or do not affect placement.
            }
            case Command.ReplaceConfiguration _,
                    Command.ChangeMembership _,
                    Command.RequestShutdown _,
                    Command.SetAttribute _,
                    Command.CleanUp _,
                    Command.SetTicket _ -> {
                decisions = 0;
                changed();
            }
        }
    }

    /** Fails the step that submitted a refused command, whatever the reason. */
    private void refused(Command command) {
        switch (command) {
            case Command.GiveOrders give ->
                    give.orders().stream()
                            .filter(order -> isOurs(order.order()))
                            .forEach(order -> current().failed(order.order().step()));
            case Command.RecordFencing record -> {
                String target = record.fencing().target();
                fencing.dropped(target);
                failed(Step.What.FENCE, target);
            }
            case Command.NodeDown down -> failed(Step.What.SHUTDOWN, down.node());
            case Command.ClearFailures clear -> failed(Step.What.CLEAR_FAILURES, clear.node());
            case Command.ForgetResource forget -> failed(Step.What.FORGET, forget.node());
            case Command.BarSession _ -> {
                // The session has already ended, which is handled elsewhere.
                return;
            }
            default -> {
                // No step waits for this command.
            }
        }
        changed();
    }

    private void failed(Step.What what, String node) {
        current().failed(step -> step.what() == what && node.equals(step.node()));
    }

    private boolean isOurs(OperationOrder order) {
        return order.term() == term && order.transition() == current().number();
    }

    private Transition current() {
        Transition now = transition;
        return now == null ? new Transition(-1, List.of()) : now;
    }

    /** Aborts the current transition and schedules a new decision. */
    private void changed() {
        dirty = true;
        current().abort();
    }

    private void result(OperationResult result) {
        OperationOrder order = result.order();
        if (result.status() == OperationResult.Status.CANCELLED) {
            // A cancellation is intentional, so it matters only if a step is waiting for the
            // result.
            if (isOurs(order)) {
                current().failed(order.step());
            }
        } else if (!isOurs(order)) {
            changed();
        } else if (!result.succeeded()) {
            unexpected(order);
        } else if (!current().done(order.step())) {
            // A recurring operation returned to its expected result.
            changed();
        }
    }

    private void unexpected(OperationOrder order) {
        if (isOurs(order)) {
            current().failed(order.step());
        }
        changed();
    }

    private void expected(Step.What what, String resource, String node) {
        boolean ours =
                current()
                        .done(
                                step ->
                                        step.what() == what
                                                && step.resource().equals(resource)
                                                && node.equals(step.node()));
        if (!ours) {
            changed();
        }
    }

    private void fencingRecorded(FencingRecord record, Now now) {
        fencing.recorded(record, now);
        if (record.succeeded() && record.device().equals(FencingRecord.HUMAN)) {
            confirmedOff.add(record.target());
        }
        if (record.succeeded()) {
            boolean ours =
                    current()
                            .done(
                                    step ->
                                            step.what() == Step.What.FENCE
                                                    && record.target().equals(step.node()));
            if (!ours) {
                changed();
            }
        } else {
            failed(Step.What.FENCE, record.target());
            changed();
        }
    }

    /** Runs one duty cycle. */
    void work(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        if (!elected) {
            return;
        }
        findLost(now, effects);
        if (!taken) {
            submit(taking(state), now, effects);
            return;
        }
        watchNodes(state, peers, now, effects);
        expireOrders(state, now, effects);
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
            boolean condemned = fencing.isCondemned(node);
            if (!session.up()) {
                continue;
            }
            Controller.Peer peer = peers.get(node);
            boolean lost = condemned || (!node.equals(self) && isLost(peer, now));
            if (lost != session.barred()) {
                submit(new Command.BarSession(node, session.number(), lost), now, effects);
            } else if (lost && isOver(bars.overNs(node, session, voters), state, now)) {
                String cause = condemned ? "it is scheduled for fencing" : words(peer);
                submit(
                        new Command.NodeDown(node, session.number(), false, cause, now.wallMs()),
                        now,
                        effects);
            }
        }
    }

    private boolean isLost(Controller.@Nullable Peer peer, Now now) {
        return peer == null ? now.monotonicNs() - takenNs > FIRST_SIGHT_NS : !peer.up();
    }

    private static boolean isOver(long leaseNs, ClusterState state, Now now) {
        return leaseNs != Bars.NEVER_NS
                && leaseNs + LeaseSettings.of(state).marginNs() <= now.monotonicNs();
    }

    private static String words(Controller.@Nullable Peer peer) {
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

    private void expireOrders(ClusterState state, Now now, List<Effect> effects) {
        Set<OperationOrder.Id> pending = new HashSet<>();
        for (PendingOrder each : state.pending()) {
            OperationOrder order = each.order();
            pending.add(order.id());
            long sinceNs = awaitedNs.computeIfAbsent(order.id(), _ -> now.monotonicNs());
            long patienceMs = order.timeoutMs() + order.startDelayMs() + ANSWER_MS;
            if (now.monotonicNs() - sinceNs > patienceMs * MILLISECOND_NS) {
                submit(new Command.ExpireOrder(each.node(), order, now.wallMs()), now, effects);
            }
        }
        awaitedNs.keySet().retainAll(pending);
    }

    private void advance(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        if (transition != null) {
            // The end of a session discards its pending requests.
            transition.lost(
                    step ->
                            state.pending().stream()
                                    .anyMatch(
                                            pending ->
                                                    isOurs(pending.order())
                                                            && pending.order().step()
                                                                    == step.id()));
        }
        if (transition != null && transition.isOver()) {
            // Run the scheduler once more to verify that nothing is left. A transition that could
            // not start stays blocked until something changes.
            dirty = dirty || transition.wasBegun();
            transition = null;
        }
        if (transition == null && dirty && mayDecide(state, peers, now)) {
            decide(state, now, effects);
        }
        if (transition != null) {
            give(transition, state, now, effects);
        }
    }

    private boolean mayDecide(ClusterState state, Map<String, Controller.Peer> peers, Now now) {
        if (!state.pending().isEmpty() || !fencing.mayDecide(now)) {
            return false;
        }
        if (decisions > MANY_DECISIONS && now.monotonicNs() - decidedNs < SLOW_NS) {
            return false;
        }
        return now.monotonicNs() - startNs > grace(state)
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

    /** Returns how long to wait for nodes that start at the same time as this one, in nanoseconds. */
    private static long grace(ClusterState state) {
        String wanted = state.property("dc-deadtime");
        if (wanted != null) {
            return Math.max(0, io.aplomb.base.time.Intervals.millis(wanted)) * MILLISECOND_NS;
        }
        return FencingDesk.hasDevices(state) ? 20_000 * MILLISECOND_NS : START_GRACE_NS;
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

    private void give(Transition of, ClusterState state, Now now, List<Effect> effects) {
        int room = batchLimit(state) - of.given();
        List<PendingOrder> orders = new ArrayList<>();
        for (Step step : of.take(Math.max(0, room))) {
            String node = step.node();
            if (node == null) {
                of.failed(step.id());
                continue;
            }
            switch (step.what()) {
                case MOMENT -> throw new IllegalStateException("a pseudo-action cannot be dispatched");
                case OPERATION -> {
                    NodeSession session = state.session(node);
                    if (session == null || !session.up()) {
                        of.failed(step.id());
                        dirty = true;
                    } else {
                        orders.add(
                                new PendingOrder(
                                        node,
                                        session.number(),
                                        order(of.number(), step),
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
        if (!orders.isEmpty()) {
            submit(new Command.GiveOrders(term, orders), now, effects);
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

    private OperationOrder order(long number, Step step) {
        return new OperationOrder(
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
        return wanted > 0 ? (int) Math.min(wanted, BATCH) : BATCH;
    }

    /** Handles commands that have been in flight too long. Those that a step waits for are resubmitted; the others are dropped, and are submitted again if still needed. */
    private void findLost(Now now, List<Effect> effects) {
        var all = underWay.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Command, Long> each = all.next();
            if (now.monotonicNs() - each.getValue() <= LOST_NS) {
                continue;
            }
            if (transition != null && isOfStep(each.getKey())) {
                each.setValue(now.monotonicNs());
                effects.add(new Effect.Submit(each.getKey()));
            } else {
                all.remove();
            }
        }
    }

    private static boolean isOfStep(Command command) {
        return command instanceof Command.GiveOrders
                || command instanceof Command.RecordFencing
                || command instanceof Command.ClearFailures
                || command instanceof Command.ForgetResource
                || (command instanceof Command.NodeDown down && down.clean());
    }

    private void submit(Command command, Now now, List<Effect> effects) {
        if (underWay.keySet().stream().noneMatch(other -> isSame(other, command))) {
            underWay.put(command, now.monotonicNs());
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
            case Command.ExpireOrder expire ->
                    other instanceof Command.ExpireOrder same
                            && same.order().id().equals(expire.order().id());
            default -> one.equals(other);
        };
    }

    /** Returns the resources section, which contains the fence devices. */
    static Element resources(ClusterState state) {
        return state.configuration().childOrEmpty("resources");
    }
}
