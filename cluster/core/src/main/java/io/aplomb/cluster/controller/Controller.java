package io.aplomb.cluster.controller;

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
 * State machine of one cluster node: joins and leaves, executes operation requests, reports
 * their results and, on the leader, runs {@link Office}. Maps inputs to effects and contains no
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
    private static final long LOST_NS = 5_000_000_000L;

    /** Interval for resending messages that a link failure may have lost. */
    private static final long TELL_NS = 250_000_000;

    /** Number of request ids kept to detect duplicates. A request is resent within seconds, during which far fewer are dispatched. */
    private static final int MOST_BEGUN = 10_000;

    private enum Phase {
        OUT,
        IN,
        STOPPING,
        LEFT
    }

    private final String self;
    private final String incarnation;
    private final Map<String, String> attributes;
    private final Office office;
    private final Alone alone;
    private final Generations generations;
    private final Outbox outbox = new Outbox();
    private final Map<String, Peer> peers = new HashMap<>();

    /** The most recent requests started in this session, so that a duplicate is not executed again. */
    private final SequencedSet<OperationOrder.Id> begun = new LinkedHashSet<>();

    private final List<PendingOrder> held = new ArrayList<>();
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
    private volatile String waiting = "";

    private long tryAgainNs = Long.MIN_VALUE;
    private long toldNs;

    /** The state of the link to another node. */
    record Peer(boolean up, Input.@Nullable Loss cause, long sinceNs) {}

    /** Creates a controller. @param incarnation identifies this process; new at each start @param attributes the transient attributes that the node sets when it joins @param startNs the monotonic time at which the process started */
    public Controller(
            String self, String incarnation, Map<String, String> attributes, long startNs) {
        this.self = self;
        this.incarnation = incarnation;
        this.attributes = Map.copyOf(attributes);
        this.office = new Office(self, startNs);
        this.alone = new Alone(self, startNs);
        this.generations = new Generations(self, startNs);
    }

    /** Processes an input and returns the effects, which the caller must perform in order. */
    public List<Effect> on(Input input, Now now) {
        effects = new ArrayList<>();
        switch (input) {
            case Input.Applied applied -> applied(applied, now);
            case Input.Restored restored -> restored(restored.state(), now);
            case Input.Leads leads -> leads(leads.term(), now);
            case Input.Follows follows -> follows(follows.leader(), follows.term(), now);
            case Input.NotCommitted failed -> notCommitted(failed, now);
            case Input.PeerUp up -> {
                peers.put(up.node(), new Peer(true, null, now.monotonicNs()));
                generations.forget(up.node());
                tellGeneration(up.node());
            }
            case Input.PeerDown down -> peerDown(down, now);
            case Input.Received received -> received(received.from(), received.message(), now);
            case Input.Finished finished -> finished(finished.result());
            case Input.AllStopped _ -> allStopped = true;
            case Input.FencingFinished fencing -> fencingFinished(fencing.fencing(), now);
            case Input.Confirmed confirmed -> {
                alone.confirmed(confirmed.node());
                generations.isOff(confirmed.node());
            }
            case Input.LeaseHeld _ -> leaseHeld(now);
            case Input.LeaseLapsed _ -> leaseLapsed(now);
            case Input.LeaveRequested _ -> leaving = true;
            case Input.Tick _ -> tellAgain(now);
        }
        ClusterState known = state;
        if (known != null) {
            live(known, now);
            boolean waits = generations.waits(known);
            if (!waits || !office.isTaken()) {
                office.work(known, peers, now, effects);
            }
            if (alone.work(known, leader, peers, now, effects)) {
                generations.goesOn();
            }
            waiting = waits ? generations.reason(known) : "";
            if (waits && self.equals(leader)) {
                generations.work(known, peers, now, effects);
            }
        }
        return effects;
    }

    /** Returns whether work is due soon, so that the caller should send ticks more often. */
    public boolean isBusy() {
        return office.isBusy() || phase != Phase.IN || !outbox.isEmpty() || leader == null;
    }

    /** Returns the leader known to this node, or null if there is none. */
    public @Nullable String leader() {
        return leader;
    }

    /** Returns the term in which this node is the leader, or a negative value if it is not. */
    public long leadsTerm() {
        return office.electedTerm();
    }

    /** Returns why this node does not participate yet, or the empty string if it does. Thread-safe. */
    public String waiting() {
        return waiting;
    }

    /** Returns whether a connected node has reported the same generation as this one. */
    public boolean isOfThisGeneration(String node) {
        return generations.hasMet(node);
    }

    /** Returns whether this node is the leader and its {@link Command.TakeOffice} is committed. */
    public boolean isInOffice() {
        return office.isTaken();
    }

    private void applied(Input.Applied applied, Now now) {
        ClusterState before = state;
        state = applied.state();
        generations.seen(applied.state());
        if (applied.reply() instanceof Reply.Refused) {
            refused(applied.command());
        } else {
            committed(applied.command(), before, applied.state(), whenGiven(applied, now));
        }
        office.applied(applied.command(), applied.reply(), applied.state(), now, effects);
    }

    /** Uses the submitter's wall clock for the event time, because a starting node replays old commands. */
    private static Now whenGiven(Input.Applied applied, Now now) {
        return applied.givenMs() > 0
                ? new Now(now.monotonicNs(), applied.givenMs(), now.zone())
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
            case Command.BarSession bar -> {
                updateLeases(after);
                if (bar.barred()) {
                    tellBarred(after, bar.node());
                    report(ClusterEvent.Kind.NODE_SUSPECT, bar.node(), "is believed lost", now);
                }
            }
            case Command.NodeDown down -> {
                updateLeases(after);
                ended(down, before, now);
            }
            case Command.TakeOffice taken -> {
                leader = taken.node();
                after.sessions().keySet().forEach(node -> tellBarred(after, node));
                report(ClusterEvent.Kind.LEADER, taken.node(), "leads", now);
            }
            case Command.RecordFencing fencing -> {
                updateLeases(after);
                reportFencing(fencing.fencing(), now);
            }
            case Command.ChangeMembership _ -> {
                // Set the policy first: adding a second voter can make the first one's lease
                // expire.
                effects.add(new Effect.OnLapse(alone.lapsePolicy(after)));
                updateLeases(after);
                report(ClusterEvent.Kind.MEMBERSHIP, "", "the cluster membership changed", now);
            }
            case Command.ReplaceConfiguration replace -> {
                updateLeases(after);
                effects.add(new Effect.OnLapse(alone.lapsePolicy(after)));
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
                    Command.GiveOrders _,
                    Command.ExpireOrder _,
                    Command.SetAttribute _,
                    Command.CleanUp _,
                    Command.ClearFailures _,
                    Command.SetTicket _,
                    Command.AlertsTold _,
                    Command.PutDocument _ -> {
                // These need no local action, or a later step derives it from the state.
            }
        }
    }

    private long lastResult(ClusterState of) {
        NodeSession session = of.session(self);
        return session == null ? 0 : session.lastResult();
    }

    /** Enters the IN phase if the state contains a session for this process. Idempotent, because a command can be committed twice. A stop in progress completes first. */
    private void enter(ClusterState after) {
        if (phase != Phase.OUT || !hasSession(after)) {
            return;
        }
        phase = Phase.IN;
        joined = true;
        allStopped = false;
        tryAgainNs = Long.MIN_VALUE;
        outbox.clear();
        begun.clear();
        held.clear();
    }

    /** Handles the end of a session. */
    private void ended(Command.NodeDown down, @Nullable ClusterState before, Now now) {
        boolean mine = down.node().equals(self) && joined;
        if (mine && down.clean() && leaving) {
            leave();
        } else if (mine && phase == Phase.IN) {
            stopEverything("the session has ended: " + down.cause());
        }
        boolean known = before != null && before.isUp(down.node());
        if (known) {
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
        held.clear();
        effects.add(new Effect.StopEverything(reason));
    }

    private void leave() {
        phase = Phase.LEFT;
        effects.add(new Effect.Left());
    }

    private void refused(Command command) {
        boolean mine =
                command instanceof Command.RecordResults results && results.node().equals(self);
        if (mine) {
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
        restored.sessions().keySet().forEach(node -> tellBarred(restored, node));
        effects.add(new Effect.OnLapse(alone.lapsePolicy(restored)));
        office.restored(now);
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
                            if (session.up() && !session.barred()) {
                                open.put(node, generation + session.number());
                            }
                        });
        effects.add(new Effect.UpdateLeases(voters, joined, open, LeaseSettings.of(of).leaseMs()));
    }

    /** Reports to the leader how long this node's last grant to a revoked session remains valid. */
    private void tellBarred(ClusterState of, String node) {
        NodeSession session = of.session(node);
        String to = of.leader();
        boolean votes = of.membership().find(self).filter(Member::votes).isPresent();
        if (votes && session != null && session.up() && session.barred() && !to.isEmpty()) {
            effects.add(new Effect.TellBarred(to, node, session.number(), session.bars()));
        }
    }

    /** Periodically resends messages, which are lost when a link fails. */
    private void tellAgain(Now now) {
        ClusterState known = state;
        if (known != null && now.monotonicNs() - toldNs > TELL_NS) {
            toldNs = now.monotonicNs();
            known.sessions().keySet().forEach(node -> tellBarred(known, node));
            peers.forEach(
                    (node, peer) -> {
                        if (peer.up() && !generations.isKnownTo(node, known)) {
                            tellGeneration(node);
                        }
                    });
        }
    }

    private void tellGeneration(String node) {
        ClusterState known = state;
        if (known != null) {
            effects.add(new Effect.Send(node, generations.message(node, known)));
        }
    }

    private void received(String from, Message message, Now now) {
        switch (message) {
            case Message.Barred barred -> office.received(from, barred, now);
            case Message.Generation theirs -> {
                ClusterState known = state;
                if (known != null) {
                    generations.received(from, theirs, known, effects);
                }
            }
        }
    }

    private void leads(long term, Now now) {
        if (term < knownTerm || office.electedTerm() == term) {
            return;
        }
        knownTerm = term;
        leader = self;
        alone.metLeader();
        office.elected(term, state, now, effects);
    }

    private void follows(@Nullable String other, long term, Now now) {
        if (term < knownTerm) {
            return;
        }
        knownTerm = term;
        leader = other;
        alone.leaderChanged(other, now);
        office.lost();
        outbox.retry();
    }

    private void notCommitted(Input.NotCommitted failed, Now now) {
        if (failed.command() instanceof Command.RecordResults) {
            outbox.retry();
        }
        tryAgainNs = now.monotonicNs() + RETRY_NS;
        office.notCommitted(failed.command(), now);
    }

    private void peerDown(Input.PeerDown down, Now now) {
        generations.forget(down.node());
        Peer known = peers.get(down.node());
        if (known == null || known.up() || down.cause() != Input.Loss.SILENCE) {
            long since = known == null || known.up() ? now.monotonicNs() : known.sinceNs();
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
            generations.isOff(fencing.target());
        }
        if (!alone.fencingFinished(fencing, now)) {
            office.fencingFinished(fencing, now, effects);
        }
    }

    private void leaseHeld(Now now) {
        leaseHeld = true;
        List<PendingOrder> due = List.copyOf(held);
        held.clear();
        due.forEach(order -> begin(order, now));
    }

    private void leaseLapsed(Now now) {
        if (!leaseHeld) {
            return;
        }
        leaseHeld = false;
        ClusterState known = state;
        if (phase != Phase.IN || known == null) {
            return;
        }
        LapsePolicy policy = alone.lapsePolicy(known);
        report(
                ClusterEvent.Kind.LEASE_LAPSED,
                self,
                "no majority of voters is responding: "
                        + (policy == LapsePolicy.FREEZE
                                ? "local resources keep running, nothing is started"
                                : "stopping local resources"),
                now);
        if (policy != LapsePolicy.FREEZE) {
            stopEverything("the lease has expired");
        }
    }

    /** Performs the work that is due in the current phase. */
    private void live(ClusterState known, Now now) {
        switch (phase) {
            case OUT -> join(known, now);
            case IN -> {
                if (!hasSession(known)) {
                    stopEverything("the session has ended");
                    return;
                }
                takeOrders(known, now);
                tellResults(known, now);
                if (leaving) {
                    leave(known, now);
                }
            }
            case STOPPING -> endSession(known, now);
            case LEFT -> {
                // Nothing to do after leaving.
            }
        }
    }

    private boolean mayTry(Now now) {
        if (leader == null || now.monotonicNs() < tryAgainNs) {
            return false;
        }
        tryAgainNs = now.monotonicNs() + LOST_NS;
        return true;
    }

    /** Returns whether this process has an active session. */
    private boolean hasSession(ClusterState known) {
        NodeSession session = known.session(self);
        return session != null && session.up() && session.incarnation().equals(incarnation);
    }

    /** Returns whether this node is a member. Log replay may not have reached its addition yet. */
    private boolean isMember(ClusterState known) {
        return known.term() > 0 && known.membership().find(self).isPresent();
    }

    private void join(ClusterState known, Now now) {
        if (!leaving && generations.waits(known)) {
            return;
        }
        if (!hasSession(known) && !leaving && isMember(known) && mayTry(now)) {
            submit(new Command.NodeUp(self, incarnation, attributes, now.wallMs()));
        } else if (leaving) {
            leave();
        }
    }

    /** Once all resources are stopped, ends the session if it is still active. */
    private void endSession(ClusterState known, Now now) {
        if (!allStopped) {
            return;
        }
        NodeSession session = known.session(self);
        if (leaving && leader == null) {
            // There is no leader to notify.
            leave();
        } else if (session == null || !hasSession(known)) {
            phase = Phase.OUT;
            tryAgainNs = Long.MIN_VALUE;
        } else if (mayTry(now)) {
            String cause = "it stopped its resources because its lease expired";
            submit(new Command.NodeDown(self, session.number(), true, cause, now.wallMs()));
        }
    }

    private void leave(ClusterState known, Now now) {
        NodeSession session = Objects.requireNonNull(known.session(self));
        boolean runsResources =
                known.membership().find(self).filter(Member::runsResources).isPresent();
        // A node that waits for the members of an earlier generation runs no resources and
        // schedules nothing.
        boolean idle = !runsResources || generations.waits(known);
        if (idle && mayTry(now)) {
            submit(
                    new Command.NodeDown(
                            self, session.number(), true, "it shut down cleanly", now.wallMs()));
        } else if (!idle && !asked(known) && mayTry(now)) {
            submit(new Command.RequestShutdown(self, now.wallMs()));
        }
    }

    private boolean asked(ClusterState known) {
        return known.cib().childOrEmpty("status").children("node_state").stream()
                .filter(node -> self.equals(node.attribute("uname")))
                .anyMatch(node -> Cibs.transients(node).containsKey("shutdown"));
    }

    private void takeOrders(ClusterState known, Now now) {
        NodeSession session = known.session(self);
        if (session == null) {
            return;
        }
        for (PendingOrder order : known.pending()) {
            if (order.node().equals(self)
                    && order.session() == session.number()
                    && begun.add(order.order().id())) {
                begin(order, now);
                if (begun.size() > MOST_BEGUN) {
                    OperationOrder.Id _ = begun.removeFirst();
                }
            }
        }
        held.removeIf(order -> !known.pending().contains(order));
    }

    private void begin(PendingOrder order, Now now) {
        if (leaseHeld) {
            effects.add(new Effect.Execute(order.order()));
            report(
                    ClusterEvent.Kind.OPERATION,
                    self,
                    order.order().resource(),
                    order.order().operation() + " started",
                    now);
        } else {
            held.add(order);
        }
    }

    private void tellResults(ClusterState known, Now now) {
        NodeSession session = known.session(self);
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
        OperationOrder order = result.order();
        if (result.status() == OperationResult.Status.CANCELLED) {
            return;
        }
        boolean probed = order.isProbe() && result.rc() == 7;
        String text =
                "%s: rc %d in %d ms%s"
                        .formatted(
                                order.key(),
                                result.rc(),
                                result.executedMs(),
                                result.exitReason().isEmpty() ? "" : ": " + result.exitReason());
        report(
                result.succeeded() || probed
                        ? ClusterEvent.Kind.OPERATION
                        : ClusterEvent.Kind.OPERATION_FAILED,
                node,
                order.resource(),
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
