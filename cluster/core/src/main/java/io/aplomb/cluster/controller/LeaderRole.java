package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leader-only logic: declares nodes lost, and drives the {@link TransitionController}. Apart from
 * in-flight commands, all its state is replicated, so a new leader can resume at any point. Not
 * thread-safe.
 */
final class LeaderRole {

    /** How long to wait for nodes that start at the same time, if there are no fence devices. */
    private static final long START_GRACE_NS = 2_000 * NS_PER_MS;

    /** Time that a node has to report a result, in addition to the operation's timeout. */
    private static final long RESULT_GRACE_MS = 60_000;

    private final String self;
    private final long startNs;
    private final NodeLosses losses = new NodeLosses();
    private final FencingCoordinator fencing;
    private final InFlightCommands inFlight = new InFlightCommands();
    private final TransitionController transitions;

    /**
     * When this leader started waiting for each request's result. The request's own timestamp may
     * come from another node's wall clock.
     */
    private final Map<OperationRequest.Id, Long> awaitedNs = new HashMap<>();

    /** Nodes that an operator confirmed as down, which are not waited for. */
    private final Set<String> confirmedOff = new HashSet<>();

    private long term = -1;
    private boolean elected;
    private boolean established;
    private boolean waitsForStartingNodes = true;

    LeaderRole(String self, long startNs) {
        this.self = self;
        this.startNs = startNs;
        this.fencing = new FencingCoordinator(self);
        this.transitions = new TransitionController(inFlight, fencing);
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
        return elected && (!established || transitions.isBusy() || !inFlight.isEmpty());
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
        transitions.clear();
        inFlight.clear();
        awaitedNs.clear();
        losses.clear();
        fencing.clear();
    }

    void restored(Now now) {
        transitions.invalidate();
    }

    /** Records that the machine has not just booted, so no other node is booting with it. */
    void skipStartupGrace() {
        waitsForStartingNodes = false;
    }

    void received(String from, NodeMessage.RevocationAck ack, ClusterState state, Now now) {
        losses.received(from, ack, state, now);
    }

    void excluded(Map<String, String> causes) {
        losses.excluded(causes);
    }

    void notCommitted(Command command, Now now) {
        inFlight.notCommitted(command, now);
    }

    void fencingFinished(FencingRecord record, Now now, List<Effect> effects) {
        transitions.deviceFinished(record, elected, now, effects);
    }

    /** Updates the in-flight commands and the transitions after a command is committed. */
    void applied(Command command, Reply reply, ClusterState state, Now now, List<Effect> effects) {
        inFlight.applied(command);
        if (!elected) {
            return;
        }
        if (reply instanceof Reply.Refused) {
            transitions.refused(command);
            return;
        }
        switch (command) {
            case Command.BecomeLeader become when become.term() == term -> {
                established = true;
                transitions.invalidate();
            }
            case Command.NodeUp up -> confirmedOff.remove(up.node());
            case Command.RecordFencing(FencingRecord record, long _)
                    when record.succeeded() && record.device().equals(FencingRecord.HUMAN) ->
                    confirmedOff.add(record.target());
            default -> {}
        }
        transitions.accepted(command, now, effects);
    }

    /**
     * Runs one duty cycle.
     *
     * @param first a command that must be applied before anything is decided; null for none
     */
    void work(
            ClusterState state,
            LeaseStatus lease,
            @Nullable Command first,
            Now now,
            List<Effect> effects) {
        if (!elected) {
            return;
        }
        inFlight.resubmitStale(transitions.isInTransition(), now, effects);
        if (!established) {
            submit(becomeLeaderCommand(state), now, effects);
            return;
        }
        if (first != null) {
            submit(first, now, effects);
            return;
        }
        losses.work(state, lease, fencing::isFencingByLease, now)
                .forEach(command -> submit(command, now, effects));
        expireOperations(state, now, effects);
        // A later leader may have taken office before this node learns of the election.
        if (state.term() == term) {
            transitions.work(
                    state,
                    mayDecide(state, lease, now),
                    step -> isHeld(step, state, now),
                    now,
                    effects);
        }
    }

    /** Returns whether a step must not start now, whatever else is in progress. */
    private boolean isHeld(Step step, ClusterState state, Now now) {
        return fencing.isBackingOff(step, now) || UnguardedResources.of(state).forbids(step);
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

    private boolean mayDecide(ClusterState state, LeaseStatus lease, Now now) {
        return !waitsForStartingNodes
                || now.monotonicNs() - startNs > startupGraceNs(state)
                || state.membership().members().stream()
                        .filter(Member::runsResources)
                        .noneMatch(member -> mayBeStarting(member.name(), state, lease));
    }

    /** Returns whether a node may still be starting. A node that was seen and then lost is not. */
    private boolean mayBeStarting(String node, ClusterState state, LeaseStatus lease) {
        LeaseStatus.Peer peer = lease.peers().get(node);
        return !state.isUp(node)
                && !confirmedOff.contains(node)
                && (peer == null || peer.heard() || peer.silentMs() < 0);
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

    private void submit(Command command, Now now, List<Effect> effects) {
        inFlight.submit(command, now, effects);
    }

    /** Returns the resources section, which contains the fence devices. */
    static Element resources(ClusterState state) {
        return state.configuration().childOrEmpty("resources");
    }
}
