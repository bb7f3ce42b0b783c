package io.aplomb.sites.node;

import io.aplomb.base.Clock;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.node.AgentDebugRequest;
import io.aplomb.cluster.node.AgentDebugResult;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeEvent;
import io.aplomb.cluster.node.NodeView;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.sites.model.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One process of a {@link SimulatedMachine}'s daemon: the real {@link Sites}, with a modelled node
 * and environment. Its loops have no threads; the {@link SimulatedPair} runs their rounds.
 */
final class SimulatedDaemon implements ClusterNode, Environment {
    /** The time for which a node relies on its last contact with the leader. */
    private static final long CONTACT_MS = 5_000;

    final Sites sites;
    final SiteGate gate;

    private final SimulatedPair pair;
    private final SimulatedMachine machine;
    private final SimulatedSite site;
    private final Operations handlers = new Operations();
    private final List<Task> tasks = new ArrayList<>();
    private Consumer<ClusterState> listener = _ -> {};
    private long contactUntilMs = Long.MIN_VALUE;

    /** The task of a loop. */
    private static final class Task {
        final Loop.Task round;
        final LongSupplier pauseMs;
        long dueMs;

        Task(Loop.Task round, LongSupplier pauseMs) {
            this.round = round;
            this.pauseMs = pauseMs;
        }
    }

    SimulatedDaemon(SimulatedPair pair, SimulatedMachine machine) throws IOException {
        this.pair = pair;
        this.machine = machine;
        this.site = machine.site;
        this.gate = new SiteGate(this, machine.state);
        this.sites = new Sites(machine.state, this);
        sites.addHandlers(handlers);
        site.database.addHandlers(handlers);
        site.mirror.addHandlers(handlers, machine);
    }

    void attach() {
        sites.attach(
                this,
                new Services(
                        machine.state,
                        this::sendToMember,
                        _ -> site.database.kill(machine),
                        (_, _, _) -> {
                            throw new UnsupportedOperationException();
                        },
                        () -> {
                            throw new UnsupportedOperationException();
                        },
                        SitePlatform.NONE));
    }

    void applied(ClusterState state) {
        listener.accept(state);
    }

    /** Runs the rounds that are due, except for those that wait further up the stack. */
    void runTasks() throws InterruptedException {
        for (Task task : List.copyOf(tasks)) {
            if (task.dueMs <= pair.nowMs() && machine.runs(this)) {
                task.dueMs = Long.MAX_VALUE;
                try {
                    task.round.run();
                } catch (IOException outage) {
                    pair.requireNoDefect(outage);
                }
                task.dueMs = pair.nowMs() + task.pauseMs.getAsLong();
            }
        }
    }

    private String sendToMember(String node, Call call) throws IOException {
        requireRunning();
        return pair.machine(node).daemon().handlers.handle(call);
    }

    private void requireRunning() throws IOException {
        if (!machine.runs(this)) {
            throw new IOException("the daemon has ended");
        }
    }

    @Override
    public Clock clock() {
        return pair;
    }

    @Override
    public Loop loop(String name, Loop.Task task, LongSupplier pauseMs) {
        tasks.add(new Task(task, pauseMs));
        Loop withoutThread = new Loop(name, task, pauseMs);
        withoutThread.stop();
        return withoutThread;
    }

    @Override
    public String fingerprint() {
        return machine.fingerprint;
    }

    @Override
    public Channel connect(String self, Machine target) {
        return new Channel() {
            @Override
            public String send(Call call) throws IOException {
                requireRunning();
                return pair.sendForeign(machine, target.name(), call);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public String self() {
        return machine.name;
    }

    @Override
    public ClusterState state() {
        return site.state();
    }

    private boolean hasQuorum() {
        return machine.runs(this) && site.isAvailable();
    }

    @Override
    public CompletableFuture<ClusterState> currentState() {
        site.barriers++;
        return hasQuorum() ? CompletableFuture.completedFuture(site.state()) : unavailable();
    }

    @Override
    public CompletableFuture<ClusterState> recentState() {
        if (hasQuorum()) {
            contactUntilMs = pair.nowMs() + CONTACT_MS;
        }
        return machine.runs(this) && pair.nowMs() < contactUntilMs
                ? CompletableFuture.completedFuture(site.state())
                : currentState();
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
        pair.maybeDelay(SimulatedPair.MAX_COMMIT_MS);
        if (!hasQuorum()) {
            return unavailable();
        }
        Reply reply = site.apply(command);
        return pair.losesReply() ? unavailable() : CompletableFuture.completedFuture(reply);
    }

    private static <T> CompletableFuture<T> unavailable() {
        return CompletableFuture.failedFuture(new UnavailableException("no quorum"));
    }

    @Override
    public NodeView view() {
        List<NodeView.MemberView> members = new ArrayList<>();
        for (SimulatedMachine each : site.machines) {
            members.add(
                    new NodeView.MemberView(
                            each.name, each.hasDaemon(), each.hasSession, 0, 0, -1, List.of()));
        }
        long leaseLeftMs = machine.hasSession && site.isLeased() ? 1_000 : 0;
        return new NodeView(
                self(), "", 1, 0, Optional.empty(), leaseLeftMs, 0, List.of(), members, List.of());
    }

    @Override
    public Subscription subscribeState(Consumer<ClusterState> added) {
        listener = added;
        added.accept(site.state());
        return () -> listener = _ -> {};
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> added) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean stop(Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void detach() {
        throw new UnsupportedOperationException();
    }
}
