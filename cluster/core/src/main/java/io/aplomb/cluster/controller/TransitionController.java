package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.schedule.Decision;
import io.aplomb.cluster.schedule.Scheduler;
import io.aplomb.cluster.schedule.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the scheduler on the leader and executes its decisions. Not thread-safe.
 *
 * <p>A decision does not wait for pending operations, so several transitions can be in progress. An
 * unexpected event aborts all of them, after which they only collect results and send
 * post-notifications. An expected result of an earlier transition causes a new decision but aborts
 * nothing; otherwise two transitions could abort each other indefinitely. {@link StepHolds} keeps a
 * new transition from conflicting with the earlier ones.
 */
final class TransitionController {

    /** Interval for re-evaluating time-based conditions. */
    private static final long RECHECK_NS = 15_000 * NS_PER_MS;

    /** Minimum time between decisions while work is in progress, to bound the scheduler's load. */
    private static final long BUSY_INTERVAL_NS = 100 * NS_PER_MS;

    /**
     * After this many consecutive transitions that do not reach a stable state, the scheduler runs
     * at most once a second.
     */
    private static final int THROTTLE_AFTER_DECISIONS = 30;

    private static final long THROTTLE_INTERVAL_NS = 1_000 * NS_PER_MS;

    /** Maximum number of concurrent operations; {@code batch-limit} can lower it. */
    private static final int MAX_BATCH = 100;

    private final InFlightCommands commands;
    private final FencingCoordinator fencing;
    private final StepDispatcher dispatcher;

    /** The transitions in progress, oldest first. Each has a step in flight or ready to start. */
    private final List<Transition> transitions = new ArrayList<>();

    /** The requests that were pending at the last decision. */
    private Set<OperationRequest.Id> awaited = Set.of();

    /** The steps of the last decision that the caller's condition held. */
    private List<Step> postponed = List.of();

    /** The number of the last decision, which is also that of its transition if it has one. */
    private long lastDecision;

    private boolean dirty;
    private long decidedNs;
    private int decisions;

    TransitionController(InFlightCommands commands, FencingCoordinator fencing) {
        this.commands = commands;
        this.fencing = fencing;
        this.dispatcher = new StepDispatcher(commands, fencing);
    }

    /** Forgets all transitions at the end of a term. */
    void clear() {
        transitions.clear();
        dispatcher.clear();
        awaited = Set.of();
        postponed = List.of();
    }

    boolean isInTransition() {
        return !transitions.isEmpty();
    }

    /** Returns whether work is due soon. */
    boolean isBusy() {
        return dirty || isInTransition() || !postponed.isEmpty();
    }

    /** Aborts all transitions and schedules a new decision. */
    void invalidate() {
        dirty = true;
        transitions.forEach(Transition::abort);
    }

    void deviceFinished(FencingRecord record, boolean leader, Now now, List<Effect> effects) {
        dispatcher.deviceFinished(record, leader, now, effects);
    }

    /** Updates the transitions after a command is accepted. */
    void accepted(Command command, Now now, List<Effect> effects) {
        switch (command) {
            case Command.RecordResults results -> results.results().forEach(this::result);
            case Command.ExpireOperation expire -> failed(expire.request());
            case Command.NodeDown down -> {
                done(is(Step.Kind.SHUTDOWN, down.node()));
                changed();
            }
            case Command.NodeUp up -> {
                if (fencing.nodeRejoined(up.node())) {
                    failed(is(Step.Kind.FENCE, up.node()));
                }
                changed();
            }
            case Command.BeginFencing begin -> dispatcher.committed(begin, effects);
            case Command.RecordFencing record -> fencingRecorded(record.fencing(), now);
            case Command.ClearFailures clear ->
                    expect(is(Step.Kind.CLEAR_FAILURES, clear.node(), clear.resource()));
            case Command.ForgetResource forget ->
                    expect(is(Step.Kind.FORGET, forget.node(), forget.resource()));
            case Command.DispatchOperations dispatched -> {
                for (PendingRequest each : dispatched.requests()) {
                    OperationRequest request = each.request();
                    transitionOf(request).ifPresent(owner -> owner.committed(request.step()));
                }
            }
            case Command.BecomeLeader _,
                    Command.CancelFencing _,
                    Command.ChangeDocument _,
                    Command.SetSecret _,
                    Command.RemoveSecret _,
                    Command.RevokeSession _,
                    Command.ResumeSession _,
                    Command.SetLeaseTerms _,
                    Command.AnnounceVersions _,
                    Command.AlertsDelivered _ -> {
                // These are handled elsewhere, or do not affect placement.
            }
            case Command.ReplaceConfiguration _,
                    Command.SetResourceState _,
                    Command.ChangeMembership _,
                    Command.RequestShutdown _,
                    Command.SetAttribute _,
                    Command.CleanUp _,
                    Command.SetTicket _ ->
                    changed();
        }
    }

    /** Handles a change from outside, which ends the throttling. */
    private void changed() {
        decisions = 0;
        invalidate();
    }

    /** Fails the step that submitted a refused command, whatever the reason. */
    void refused(Command command) {
        switch (command) {
            case Command.DispatchOperations dispatched ->
                    dispatched.requests().forEach(each -> failed(each.request()));
            case Command.BeginFencing begin -> {
                if (dispatcher.refused(begin)) {
                    failed(is(Step.Kind.FENCE, begin.node()));
                }
            }
            case Command.RecordFencing record -> {
                fencing.cancel(record.fencing().target());
                failed(is(Step.Kind.FENCE, record.fencing().target()));
            }
            case Command.NodeDown down -> failed(is(Step.Kind.SHUTDOWN, down.node()));
            case Command.ClearFailures clear -> failed(is(Step.Kind.CLEAR_FAILURES, clear.node()));
            case Command.ForgetResource forget -> failed(is(Step.Kind.FORGET, forget.node()));
            default -> {
                // No step waits for this command, and it has changed nothing.
            }
        }
    }

    private void result(OperationResult result) {
        OperationRequest request = result.request();
        Transition owner = transitionOf(request).orElse(null);
        if (result.status() == OperationResult.Status.CANCELLED) {
            // A cancellation is intentional. It matters only to a step that waits for the result.
            if (owner != null && owner.isInFlight(request.step())) {
                owner.failed(request.step());
                dirty = true;
            }
        } else if (!result.succeeded()) {
            failed(request);
        } else if (owner != null && owner.done(request.step())) {
            progressed(owner);
        } else {
            // An earlier leader made the request, or a monitor returned to its expected result.
            invalidate();
        }
    }

    /** Handles an expected result. A later decision may have held steps because of it. */
    private void progressed(Transition transition) {
        dirty |= transition.number() != lastDecision;
    }

    private void fencingRecorded(FencingRecord record, Now now) {
        fencing.recorded(record, now);
        dispatcher.fenced(record.target());
        if (record.succeeded()) {
            expect(is(Step.Kind.FENCE, record.target()));
        } else {
            failed(is(Step.Kind.FENCE, record.target()));
        }
    }

    private static Predicate<Step> is(Step.Kind kind, String node) {
        return step -> step.kind() == kind && node.equals(step.node());
    }

    private static Predicate<Step> is(Step.Kind kind, String node, String resource) {
        return is(kind, node).and(step -> step.resource().equals(resource));
    }

    private Optional<Transition> transitionOf(OperationRequest request) {
        return transitions.stream().filter(each -> each.issued(request)).findFirst();
    }

    /** Completes the matching steps. If none is in flight, the event is unexpected. */
    private void expect(Predicate<Step> wanted) {
        if (!done(wanted)) {
            invalidate();
        }
    }

    private boolean done(Predicate<Step> wanted) {
        boolean any = false;
        for (Transition transition : transitions) {
            if (transition.done(wanted)) {
                progressed(transition);
                any = true;
            }
        }
        return any;
    }

    private void failed(OperationRequest request) {
        transitionOf(request).ifPresent(owner -> owner.failed(request.step()));
        invalidate();
    }

    private void failed(Predicate<Step> wanted) {
        transitions.forEach(transition -> transition.failed(wanted));
        invalidate();
    }

    /**
     * Runs one duty cycle: decides if that is due, and dispatches the steps that can start.
     *
     * @param mayDecide false while the scheduler must not run
     * @param held selects further steps that must not start now. A new decision is made as soon as
     *     it no longer selects one that it has held
     */
    void work(
            ClusterState state,
            boolean mayDecide,
            Predicate<Step> held,
            Now now,
            List<Effect> effects) {
        Set<OperationRequest.Id> pending = new HashSet<>();
        state.pending().forEach(each -> pending.add(each.request().id()));
        for (Transition transition : transitions) {
            // The end of a session discards its pending requests.
            if (transition.failLost(pending)) {
                invalidate();
            }
            dirty |= transition.hold(held);
        }
        // Run the scheduler once more after each transition, to verify that nothing is left.
        dirty |= transitions.removeIf(Transition::isFinished);
        dirty |= !pending.containsAll(awaited) || !postponed.stream().allMatch(held);
        dirty |= now.monotonicNs() - decidedNs > RECHECK_NS;
        if (dirty && mayDecide && isDecisionDue(state, now)) {
            awaited = pending;
            decide(state, held, now, effects);
        }
        dispatch(state, now, effects);
        cancelAbandonedFencing(state, now, effects);
    }

    private boolean isDecisionDue(ClusterState state, Now now) {
        long sinceNs = now.monotonicNs() - decidedNs;
        boolean busy = isInTransition() || !state.pending().isEmpty();
        return transitions.stream().noneMatch(Transition::isCommitting)
                && (!busy || sinceNs >= BUSY_INTERVAL_NS)
                && (decisions <= THROTTLE_AFTER_DECISIONS || sinceNs >= THROTTLE_INTERVAL_NS);
    }

    private void decide(ClusterState state, Predicate<Step> held, Now now, List<Effect> effects) {
        dirty = false;
        decidedNs = now.monotonicNs();
        postponed = List.of();
        lastDecision++;
        Decision decision;
        try {
            decision = Scheduler.decide(state.cib(), now.time());
        } catch (RuntimeException | StackOverflowError defect) {
            // Another leader would fail in the same way, so leave the resources as they are.
            String what = "nothing is started or moved until the configuration changes: ";
            report(ClusterEvent.Kind.DEGRADED, what + defect, now, effects);
            return;
        }
        Transition transition = plan(decision, state, held);
        if (transition.remaining().isEmpty()) {
            decisions = 0;
            return;
        }
        decisions++;
        transitions.add(transition);
        report(ClusterEvent.Kind.DECISION, decision.summary().strip(), now, effects);
    }

    private Transition plan(Decision decision, ClusterState state, Predicate<Step> held) {
        List<Step> steps = decision.steps();
        StepHolds holds = new StepHolds(decision, steps);
        holds.addPending(state.pending());
        for (Transition earlier : transitions) {
            earlier.fencings().forEach(holds::addEarlier);
            earlier.remaining().forEach(holds::addEarlier);
        }
        holds.add(held);
        postponed =
                steps.stream()
                        .filter(step -> step.kind() != Step.Kind.PSEUDO)
                        .filter(held)
                        .toList();
        return new Transition(state.term(), lastDecision, steps, holds.ids());
    }

    private void dispatch(ClusterState state, Now now, List<Effect> effects) {
        long inherited =
                state.pending().stream()
                        .filter(each -> each.request().term() != state.term())
                        .count();
        for (Transition transition : transitions) {
            long inFlight = transitions.stream().mapToInt(Transition::inFlightCount).sum();
            int capacity = (int) Math.max(0, batchLimit(state) - inFlight - inherited);
            if (!dispatcher.dispatch(transition, capacity, state, now, effects)) {
                invalidate();
            }
        }
        dispatcher.continueFencing(state, now, effects);
    }

    /** Lets a node rejoin whose fencing has ended, as when its command was committed again late. */
    private void cancelAbandonedFencing(ClusterState state, Now now, List<Effect> effects) {
        for (String node : state.beingFenced()) {
            if (transitions.stream()
                    .flatMap(transition -> transition.fencings().stream())
                    .noneMatch(is(Step.Kind.FENCE, node))) {
                commands.submit(new Command.CancelFencing(node), now, effects);
            }
        }
    }

    private static int batchLimit(ClusterState state) {
        long wanted = Cibs.number(state.property("batch-limit"));
        return wanted > 0 ? (int) Math.min(wanted, MAX_BATCH) : MAX_BATCH;
    }

    private static void report(ClusterEvent.Kind kind, String text, Now now, List<Effect> effects) {
        effects.add(
                new Effect.Report(
                        new ClusterEvent(kind, now.wallMs(), now.monotonicNs(), "", "", text)));
    }
}
