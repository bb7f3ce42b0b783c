package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * State machine of one cluster node: joins and leaves, executes operation requests, reports their
 * results and, on the leader, runs {@link LeaderRole}. Maps inputs to effects and contains no
 * socket, thread or clock.
 *
 * <pre>
 *            NodeUp committed              lease expired, or session ended by others
 *  OUT ---------------------------> IN ------------------------------------------> STOPPING
 *   ^                               |                                                 |
 *   |        LEFT <-----------------'  NodeDown committed after it asked to leave     |
 *   '---------------------------------------------------------------------------------'
 *                        all stopped, and the end of the session committed
 * </pre>
 *
 * <p>Not thread-safe.
 */
public final class Controller {
    /** Delay before retrying a command that was not committed. */
    private static final long RETRY_NS = 100_000_000;

    /** Time after which an in-flight command is resubmitted even if no failure was reported. */
    private static final long RESUBMIT_NS = 5_000_000_000L;

    /** Interval for resending messages that a link failure may have lost. */
    private static final long RESEND_INTERVAL_NS = 250_000_000;

    /**
     * Number of request ids kept to detect duplicates. A request is resent within seconds, during
     * which far fewer are dispatched.
     */
    private static final int MAX_STARTED_IDS = 10_000;

    private enum Phase {
        OUT,
        IN,
        STOPPING,
        LEFT
    }

    private final String self;
    private final String incarnation;
    private final Map<String, String> attributes;
    private final LeaderRole leaderRole;
    private final QuorumLossHandler quorumLoss;
    private final Generations generations;
    private final Outbox outbox = new Outbox();
    private final Map<String, Peer> peers = new HashMap<>();

    /**
     * The most recent requests started in this session, so that a duplicate is not executed again.
     */
    private final SequencedSet<OperationRequest.Id> startedIds = new LinkedHashSet<>();

    private final List<PendingRequest> awaitingLease = new ArrayList<>();
    private List<Effect> effects = new ArrayList<>();
    private @Nullable ClusterState state;
    private Phase phase = Phase.OUT;
    private boolean leaseHeld;
    private boolean leaving;
    private boolean joined;
    private boolean allStopped;
    private @Nullable String leader;

    /** The latest Raft term seen. Inputs from older terms are stale. */
    private long knownTerm;

    /** Why this node does not participate yet. Readable from any thread. */
    private volatile String waitReason = "";

    private long retryAtNs = Long.MIN_VALUE;
    private long lastResendNs;

    /** The state of the link to another node. */
    record Peer(boolean up, Input.@Nullable Loss cause, long sinceNs) {}

    /**
     * Creates a controller.
     *
     * @param incarnation identifies this process; new at each start
     * @param attributes the transient attributes that the node sets when it joins
     * @param startNs the monotonic time at which the process started
     */
    public Controller(
            String self, String incarnation, Map<String, String> attributes, long startNs) {
        this.self = self;
        this.incarnation = incarnation;
        this.attributes = Map.copyOf(attributes);
        this.leaderRole = new LeaderRole(self, startNs);
        this.quorumLoss = new QuorumLossHandler(self, startNs);
        this.generations = new Generations(self, startNs);
    }

    /** Processes an input and returns the effects, which the caller must perform in order. */
    public List<Effect> on(Input input, Now now) {
        effects = new ArrayList<>();
        switch (input) {
            case Input.Applied applied -> applied(applied, now);
            case Input.Restored restored -> restored(restored.state(), now);
            case Input.Leads onElected -> onElected(onElected.term(), now);
            case Input.Follows onFollower ->
                    onFollower(onFollower.leader(), onFollower.term(), now);
            case Input.NotCommitted failed -> notCommitted(failed, now);
            case Input.PeerUp up -> {
                peers.put(up.node(), new Peer(true, null, now.monotonicNs()));
                generations.forget(up.node());
                sendGeneration(up.node());
            }
            case Input.PeerDown down -> peerDown(down, now);
            case Input.Received received -> received(received.from(), received.message(), now);
            case Input.Finished finished -> finished(finished.result());
            case Input.AllStopped _ -> allStopped = true;
            case Input.FencingFinished fencing -> fencingFinished(fencing.fencing(), now);
            case Input.Confirmed confirmed -> {
                quorumLoss.confirmed(confirmed.node());
                generations.markOff(confirmed.node());
            }
            case Input.LeaseHeld _ -> leaseHeld(now);
            case Input.LeaseExpired _ -> onLeaseExpired(now);
            case Input.LeaveRequested _ -> leaving = true;
            case Input.Tick _ -> resendMessages(now);
        }
        ClusterState current = state;
        if (current != null) {
            runPhase(current, now);
            boolean waits = generations.mustWait(current);
            if (!waits || !leaderRole.isEstablished()) {
                leaderRole.work(current, peers, now, effects);
            }
            if (quorumLoss.work(current, leader, peers, now, effects)) {
                generations.markContinuedAlone();
            }
            waitReason = waits ? generations.reason(current) : "";
            if (waits && self.equals(leader)) {
                generations.work(current, peers, now, effects);
            }
        }
        return effects;
    }

    /** Returns whether work is due soon, so that the caller should send ticks more often. */
    public boolean isBusy() {
        return leaderRole.isBusy() || phase != Phase.IN || !outbox.isEmpty() || leader == null;
    }

    /** Returns the leader known to this node, or null if there is none. */
    public @Nullable String leader() {
        return leader;
    }

    /** Returns the term in which this node is the leader, or a negative value if it is not. */
    public long leaderTerm() {
        return leaderRole.electedTerm();
    }

    /**
     * Returns why this node does not participate yet, or the empty string if it does. Thread-safe.
     */
    public String waitReason() {
        return waitReason;
    }

    /** Returns whether a connected node has reported the same generation as this one. */
    public boolean isOfThisGeneration(String node) {
        return generations.isInSameGeneration(node);
    }

    /**
     * Returns whether this node is the leader and its {@link Command.BecomeLeader} is committed.
     */
    public boolean isEstablishedLeader() {
        return leaderRole.isEstablished();
    }

    private void applied(Input.Applied applied, Now now) {
        ClusterState before = state;
        state = applied.state();
        generations.seen(applied.state());
        if (applied.reply() instanceof Reply.Refused) {
            refused(applied.command());
        } else {
            committed(applied.command(), before, applied.state(), submissionTime(applied, now));
        }
        leaderRole.applied(applied.command(), applied.reply(), applied.state(), now, effects);
    }

    /**
     * Uses the submitter's wall clock for the event time, because a starting node replays old
     * commands.
     */
    private static Now submissionTime(Input.Applied applied, Now now) {
        return applied.submittedMs() > 0
                ? new Now(now.monotonicNs(), applied.submittedMs(), now.zone())
                : now;
    }

    private void committed(
            Command command, @Nullable ClusterState before, ClusterState after, Now now) {
        switch (command) {
            case Command.NodeUp up -> {
                enter(after);
                updateLeases(after);
                report(ClusterEvent.Kind.NODE_UP, up.node(), "is online", now);
            }
            case Command.RevokeSession revoke -> {
                updateLeases(after);
                if (revoke.revoked()) {
                    reportRevocation(after, revoke.node());
                    report(ClusterEvent.Kind.NODE_SUSPECT, revoke.node(), "is believed lost", now);
                }
            }
            case Command.NodeDown down -> {
                updateLeases(after);
                onSessionEnded(down, before, now);
            }
            case Command.BecomeLeader became -> {
                leader = became.node();
                after.sessions().keySet().forEach(node -> reportRevocation(after, node));
                report(ClusterEvent.Kind.LEADER, became.node(), "leads", now);
            }
            case Command.RecordFencing fencing -> {
                updateLeases(after);
                reportFencing(fencing.fencing(), now);
            }
            case Command.ChangeMembership _ -> {
                // Set the policy first: adding a second voter can make the first one's lease
                // expire.
                effects.add(new Effect.SetLeaseExpiryPolicy(quorumLoss.lapsePolicy(after)));
                updateLeases(after);
                report(ClusterEvent.Kind.MEMBERSHIP, "", "the cluster membership changed", now);
            }
            case Command.ReplaceConfiguration replace -> {
                updateLeases(after);
                effects.add(new Effect.SetLeaseExpiryPolicy(quorumLoss.lapsePolicy(after)));
                String what = replace.author() + ": " + replace.comment();
                report(ClusterEvent.Kind.CONFIGURATION, "", what, now);
            }
            case Command.RecordResults results -> {
                if (results.node().equals(self) && before != null) {
                    outbox.recorded(lastResult(after) - lastResult(before));
                }
                results.results().forEach(result -> reportResult(results.node(), result, now));
            }
            case Command.ForgetResource forget -> {
                if (forget.node().equals(self)) {
                    effects.add(new Effect.Forget(forget.resource()));
                }
            }
            case Command.RequestShutdown _,
                    Command.DispatchOperations _,
                    Command.BeginFencing _,
                    Command.CancelFencing _,
                    Command.ExpireOperation _,
                    Command.SetAttribute _,
                    Command.CleanUp _,
                    Command.ClearFailures _,
                    Command.SetTicket _,
                    Command.AlertsDelivered _,
                    Command.AnnounceVersions _,
                    Command.PutDocument _ -> {
                // These need no local action, or a later step derives it from the state.
            }
        }
    }

    private long lastResult(ClusterState of) {
        NodeSession session = of.session(self);
        return session == null ? 0 : session.lastResult();
    }

    /**
     * Enters the IN phase if the state contains a session for this process. Idempotent, because a
     * command can be committed twice. A stop in progress completes first.
     */
    private void enter(ClusterState after) {
        if (phase != Phase.OUT || !hasSession(after)) {
            return;
        }
        phase = Phase.IN;
        joined = true;
        allStopped = false;
        retryAtNs = Long.MIN_VALUE;
        outbox.clear();
        startedIds.clear();
        awaitingLease.clear();
    }

    /** Handles the end of a session. */
    private void onSessionEnded(Command.NodeDown down, @Nullable ClusterState before, Now now) {
        boolean isLocal = down.node().equals(self) && joined;
        if (isLocal && down.clean() && leaving) {
            leave();
        } else if (isLocal && phase == Phase.IN) {
            stopEverything("the session has ended: " + down.cause());
        }
        boolean current = before != null && before.isUp(down.node());
        if (current) {
            report(
                    down.clean() ? ClusterEvent.Kind.NODE_LEFT : ClusterEvent.Kind.NODE_LOST,
                    down.node(),
                    down.cause(),
                    now);
        }
    }

    private void stopEverything(String reason) {
        phase = Phase.STOPPING;
        allStopped = false;
        outbox.clear();
        awaitingLease.clear();
        effects.add(new Effect.StopEverything(reason));
    }

    private void leave() {
        phase = Phase.LEFT;
        effects.add(new Effect.Left());
    }

    private void refused(Command command) {
        boolean isLocal =
                command instanceof Command.RecordResults results && results.node().equals(self);
        if (isLocal) {
            outbox.retry();
        }
    }

    private void restored(ClusterState restored, Now now) {
        state = restored;
        generations.seen(restored);
        if (phase == Phase.IN && !hasSession(restored)) {
            stopEverything("the session has ended");
        }
        enter(restored);
        updateLeases(restored);
        restored.sessions().keySet().forEach(node -> reportRevocation(restored, node));
        effects.add(new Effect.SetLeaseExpiryPolicy(quorumLoss.lapsePolicy(restored)));
        leaderRole.restored(now);
    }

    private void updateLeases(ClusterState of) {
        Set<String> voters = new HashSet<>();
        for (Member member : of.membership().members()) {
            if (member.votes()) {
                voters.add(member.name());
            }
        }
        // Make session numbers unique across generations, so that a grant from one is invalid in
        // another.
        long generation = of.membership().generation() << (Integer.SIZE - 1);
        Map<String, Long> open = new LinkedHashMap<>();
        of.sessions()
                .forEach(
                        (node, session) -> {
                            if (session.up() && !session.withRevoked()) {
                                open.put(node, generation + session.number());
                            }
                        });
        effects.add(new Effect.UpdateLeases(voters, joined, open, LeaseSettings.of(of).leaseMs()));
    }

    /** Reports to the leader how long this node's last grant to a revoked session remains valid. */
    private void reportRevocation(ClusterState of, String node) {
        NodeSession session = of.session(node);
        String to = of.leader();
        boolean votes = of.membership().find(self).filter(Member::votes).isPresent();
        if (votes && session != null && session.up() && session.withRevoked() && !to.isEmpty()) {
            effects.add(
                    new Effect.ReportRevocation(to, node, session.number(), session.revocations()));
        }
    }

    /** Periodically resends messages, which are lost when a link fails. */
    private void resendMessages(Now now) {
        ClusterState current = state;
        if (current != null && now.monotonicNs() - lastResendNs > RESEND_INTERVAL_NS) {
            lastResendNs = now.monotonicNs();
            current.sessions().keySet().forEach(node -> reportRevocation(current, node));
            peers.forEach(
                    (node, peer) -> {
                        if (peer.up() && !generations.isAcknowledgedBy(node, current)) {
                            sendGeneration(node);
                        }
                    });
        }
    }

    private void sendGeneration(String node) {
        ClusterState current = state;
        if (current != null) {
            effects.add(new Effect.Send(node, generations.message(node, current)));
        }
    }

    private void received(String from, NodeMessage message, Now now) {
        switch (message) {
            case NodeMessage.RevocationAck ack -> leaderRole.received(from, ack, now);
            case NodeMessage.Generation theirs -> {
                ClusterState current = state;
                if (current != null) {
                    generations.received(from, theirs, current, effects);
                }
            }
        }
    }

    private void onElected(long term, Now now) {
        if (term < knownTerm || leaderRole.electedTerm() == term) {
            return;
        }
        knownTerm = term;
        leader = self;
        quorumLoss.markClusterFormed();
        leaderRole.elected(term, state, now, effects);
    }

    private void onFollower(@Nullable String other, long term, Now now) {
        if (term < knownTerm) {
            return;
        }
        knownTerm = term;
        leader = other;
        quorumLoss.leaderChanged(other, now);
        leaderRole.stepDown();
        outbox.retry();
    }

    private void notCommitted(Input.NotCommitted failed, Now now) {
        if (failed.command() instanceof Command.RecordResults) {
            outbox.retry();
        }
        retryAtNs = now.monotonicNs() + RETRY_NS;
        leaderRole.notCommitted(failed.command(), now);
    }

    private void peerDown(Input.PeerDown down, Now now) {
        generations.forget(down.node());
        Peer current = peers.get(down.node());
        if (current == null || current.up() || down.cause() != Input.Loss.SILENCE) {
            long since = current == null || current.up() ? now.monotonicNs() : current.sinceNs();
            peers.put(down.node(), new Peer(false, down.cause(), since));
        }
    }

    private void finished(OperationResult result) {
        if (phase == Phase.IN) {
            outbox.add(result);
        }
    }

    private void fencingFinished(FencingRecord fencing, Now now) {
        if (fencing.succeeded() && !fencing.action().equals("on")) {
            generations.markOff(fencing.target());
        }
        if (!quorumLoss.fencingFinished(fencing, now)) {
            leaderRole.fencingFinished(fencing, now, effects);
        }
    }

    private void leaseHeld(Now now) {
        leaseHeld = true;
        List<PendingRequest> due = List.copyOf(awaitingLease);
        awaitingLease.clear();
        due.forEach(request -> startOperation(request, now));
    }

    private void onLeaseExpired(Now now) {
        if (!leaseHeld) {
            return;
        }
        leaseHeld = false;
        ClusterState current = state;
        if (phase != Phase.IN || current == null) {
            return;
        }
        LeaseExpiryPolicy policy = quorumLoss.lapsePolicy(current);
        report(
                ClusterEvent.Kind.LEASE_LAPSED,
                self,
                "no majority of voters is responding: "
                        + (policy == LeaseExpiryPolicy.FREEZE
                                ? "local resources keep running, nothing is started"
                                : "stopping local resources"),
                now);
        if (policy != LeaseExpiryPolicy.FREEZE) {
            stopEverything("the lease has expired");
        }
    }

    /** Performs the work that is due in the current phase. */
    private void runPhase(ClusterState current, Now now) {
        switch (phase) {
            case OUT -> join(current, now);
            case IN -> {
                if (!hasSession(current)) {
                    stopEverything("the session has ended");
                    return;
                }
                startPendingOperations(current, now);
                submitResults(current, now);
                if (leaving) {
                    leave(current, now);
                }
            }
            case STOPPING -> endSession(current, now);
            case LEFT -> {
                // Nothing to do after leaving.
            }
        }
    }

    private boolean mayTry(Now now) {
        if (leader == null || now.monotonicNs() < retryAtNs) {
            return false;
        }
        retryAtNs = now.monotonicNs() + RESUBMIT_NS;
        return true;
    }

    /** Returns whether this process has an active session. */
    private boolean hasSession(ClusterState current) {
        NodeSession session = current.session(self);
        return session != null && session.up() && session.incarnation().equals(incarnation);
    }

    /** Returns whether this node is a member. Log replay may not have reached its addition yet. */
    private boolean isMember(ClusterState current) {
        return current.term() > 0 && current.membership().find(self).isPresent();
    }

    private void join(ClusterState current, Now now) {
        if (!leaving && generations.mustWait(current)) {
            return;
        }
        if (!hasSession(current) && !leaving && isMember(current) && mayTry(now)) {
            submit(new Command.NodeUp(self, incarnation, attributes, now.wallMs()));
        } else if (leaving) {
            leave();
        }
    }

    /** Once all resources are stopped, ends the session if it is still active. */
    private void endSession(ClusterState current, Now now) {
        if (!allStopped) {
            return;
        }
        NodeSession session = current.session(self);
        if (leaving && leader == null) {
            // There is no leader to notify.
            leave();
        } else if (session == null || !hasSession(current)) {
            phase = Phase.OUT;
            retryAtNs = Long.MIN_VALUE;
        } else if (mayTry(now)) {
            String cause = "it stopped its resources because its lease expired";
            submit(new Command.NodeDown(self, session.number(), true, cause, now.wallMs()));
        }
    }

    private void leave(ClusterState current, Now now) {
        NodeSession session = Objects.requireNonNull(current.session(self));
        boolean runsResources =
                current.membership().find(self).filter(Member::runsResources).isPresent();
        // A node that waits for the members of an earlier generation runs no resources and
        // schedules nothing.
        boolean idle = !runsResources || generations.mustWait(current);
        if (idle && mayTry(now)) {
            submit(
                    new Command.NodeDown(
                            self, session.number(), true, "it shut down cleanly", now.wallMs()));
        } else if (!idle && !isShutdownRequested(current) && mayTry(now)) {
            submit(new Command.RequestShutdown(self, now.wallMs()));
        }
    }

    private boolean isShutdownRequested(ClusterState current) {
        return current.cib().childOrEmpty("status").children("node_state").stream()
                .filter(node -> self.equals(node.attribute("uname")))
                .anyMatch(node -> Cibs.transients(node).containsKey("shutdown"));
    }

    private void startPendingOperations(ClusterState current, Now now) {
        NodeSession session = current.session(self);
        if (session == null) {
            return;
        }
        for (PendingRequest request : current.pending()) {
            if (request.node().equals(self)
                    && request.session() == session.number()
                    && startedIds.add(request.request().id())) {
                startOperation(request, now);
                if (startedIds.size() > MAX_STARTED_IDS) {
                    OperationRequest.Id _ = startedIds.removeFirst();
                }
            }
        }
        awaitingLease.removeIf(request -> !current.pending().contains(request));
    }

    private void startOperation(PendingRequest request, Now now) {
        if (leaseHeld) {
            effects.add(new Effect.Execute(request.request()));
            report(
                    ClusterEvent.Kind.OPERATION,
                    self,
                    request.request().resource(),
                    request.request().operation() + " started",
                    now);
        } else {
            awaitingLease.add(request);
        }
    }

    private void submitResults(ClusterState current, Now now) {
        NodeSession session = current.session(self);
        if (leader == null || session == null) {
            return;
        }
        Command command = outbox.next(self, session, now.wallMs());
        if (command != null) {
            submit(command);
        }
    }

    private void submit(Command command) {
        effects.add(new Effect.Submit(command));
    }

    private void reportResult(String node, OperationResult result, Now now) {
        OperationRequest request = result.request();
        if (result.status() == OperationResult.Status.CANCELLED) {
            return;
        }
        boolean probed = request.isProbe() && result.rc() == 7;
        String text =
                "%s: rc %d in %d ms%s"
                        .formatted(
                                request.key(),
                                result.rc(),
                                result.executedMs(),
                                result.exitReason().isEmpty() ? "" : ": " + result.exitReason());
        report(
                result.succeeded() || probed
                        ? ClusterEvent.Kind.OPERATION
                        : ClusterEvent.Kind.OPERATION_FAILED,
                node,
                request.resource(),
                text,
                now);
    }

    private void reportFencing(FencingRecord fencing, Now now) {
        report(
                fencing.succeeded() ? ClusterEvent.Kind.FENCED : ClusterEvent.Kind.FENCING_FAILED,
                fencing.target(),
                fencing.action()
                        + " by "
                        + fencing.device()
                        + (fencing.detail().isEmpty() ? "" : ": " + fencing.detail()),
                now);
    }

    private void report(ClusterEvent.Kind kind, String node, String text, Now now) {
        report(kind, node, "", text, now);
    }

    private void report(
            ClusterEvent.Kind kind, String node, String resource, String text, Now now) {
        effects.add(
                new Effect.Report(
                        new ClusterEvent(
                                kind, now.wallMs(), now.monotonicNs(), node, resource, text)));
    }
}
