package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.AgentSpool;
import io.aplomb.cluster.agent.Agents;
import io.aplomb.cluster.agent.Executor;
import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.controller.ClusterEvent;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Controller;
import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.FailoverWarmup;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.link.Links;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.notify.AlertService;
import io.aplomb.cluster.path.PathFault;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.cluster.store.StoreStatus;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node, which wires together the store, the links, the lease watchdog, the executor and
 * the {@link Controller} that directs them.
 *
 * <p>The controller thread starts all actions and never waits for them. Their results come back as
 * inputs.
 */
final class LiveNode implements ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(LiveNode.class);
    private static final int MAX_CONCURRENT_OPERATIONS = 16;

    /** Exit code for an internal error: EX_SOFTWARE of sysexits(3). */
    private static final int EX_SOFTWARE = 70;

    private static final long POLL_INTERVAL_NS = 100_000_000;
    private static final long CERTIFICATE_CHECK_NS = 3_600_000_000_000L;

    /** Number of warm-up runs. The first loads classes, and the others trigger JIT compilation. */
    private static final int WARMUP_RUNS = 3;

    private final String self;
    private final NodeFiles files;
    private final NodeSettings settings;
    private final NodeCertificateRenewal renewal;
    private final EventLog events = new EventLog();
    private final ClusterEventEmitter emitter;
    private final ReplicatedClusterState stateMachine;
    private final Controller controller;
    private final ControlLoop loop;
    private final NodeWatchdog watchdog;
    private final NodeFencing fencing;
    private final Agents agents;
    private final AgentSpool spool;
    private final Executor executor;
    private final OperationGate gate;
    private final ResourceShutdown stopping;
    private final Links links;
    private final LinkEventHandler messages;
    private final HardwareWatchdogPublisher hardwareWatchdog = new HardwareWatchdogPublisher(this);
    private final VersionAnnouncer versions;
    private final NodeRejoins rejoins = new NodeRejoins(this);
    private final MembershipRepair repair = new MembershipRepair();
    private final AlertService alerts;
    private final Consumer<Long> superseded;
    private final AtomicBoolean rejoining = new AtomicBoolean();
    private final StoreSupervisor store;
    private final PathSupervisor paths;
    private final SavedMembership savedMembership;
    private final RetriedWrite<ClusterState> savedConfiguration;
    private final CountDownLatch left = new CountDownLatch(1);

    private long lastPollNs = System.nanoTime();
    private long lastCertificateNs = System.nanoTime();
    private volatile String failureReason = "";
    private volatile boolean closed;

    private LiveNode(
            Path state,
            Membership membership,
            ClusterIdentity known,
            NodeSettings settings,
            Consumer<Long> superseded)
            throws IOException, GeneralSecurityException {
        this.self = known.name();
        this.renewal = renewedIfDue(state, known, membership);
        this.superseded = superseded;
        this.settings = settings;
        this.emitter = new ClusterEventEmitter(settings.eventSink());
        this.files = new NodeFiles(state);
        this.savedMembership = new SavedMembership(files, membership);
        this.savedConfiguration = new SavedConfiguration(files.state()).retriedWrite();
        this.controller =
                new Controller(self, UUID.randomUUID().toString(), Map.of(), System.nanoTime());
        this.loop = createLoop();
        this.stateMachine =
                new ReplicatedClusterState(membership, settings.versions(), this::changed);
        this.versions = new VersionAnnouncer(this, settings.versions());
        SecretSource secrets = SecretSource.of(stateMachine::state, state);
        AgentRequestHandler requests = new AgentRequestHandler(this);
        LocalStore localStore = createLocalStore(membership);
        try (StartupComponents parts = new StartupComponents()) {
            this.watchdog = new NodeWatchdog(state, settings, self, loop::submit, emitter);
            parts.add(watchdog::abandon);
            LeaseWatchdog handle = watchdog.handle();
            StartTracker starts = new StartTracker(handle);
            this.fencing = parts.add(settings.fencing().apply(self, secrets));
            AgentPaths paths = AgentPaths.of(self, state);
            this.agents =
                    parts.add(Agents.open(paths, fencing, requests, secrets, settings.agents()));
            this.executor =
                    parts.add(
                            Executor.start(
                                    SystemTime.INSTANCE,
                                    agents,
                                    settings.preparation(),
                                    new ExecutorEventForwarder(loop, handle, starts, emitter),
                                    MAX_CONCURRENT_OPERATIONS,
                                    1));
            this.gate = new OperationGate(executor, handle, starts, loop::submit, emitter);
            this.stopping =
                    new ResourceShutdown(
                            executor,
                            handle,
                            starts,
                            gate,
                            () -> loop.submit(new Input.AllStopped()));
            loop.submit(new Input.Restored(stateMachine.state()));
            confirmOthersIfRecovered(membership);
            this.messages =
                    new LinkEventHandler(
                            renewal.identity(),
                            settings.links(),
                            loop,
                            events,
                            emitter,
                            watchdog,
                            versions,
                            this::suspect);
            this.links = messages.links();
            parts.add(() -> links.close(false));
            setMembers(membership);
            this.store =
                    parts.add(
                            new StoreSupervisor(
                                    localStore, membership, stateMachine, new StoreOwner()));
            this.alerts = parts.add(startAlerts(secrets));
            this.spool = AgentSpool.open(paths, requests, settings.program());
            parts.complete();
        }
        this.paths = new PathSupervisor(this, watchdog.handle(), store, loop::submit);
        startThreads();
    }

    private AlertService startAlerts(SecretSource secrets) {
        return new AlertService(self, this::submit, secrets, new UndeliveredAlerts(this)::record);
    }

    private void startThreads() {
        var _ = links.ended().whenComplete((_, error) -> linksEnded(error));
        loop.start();
        store.start();
        Thread.ofPlatform().name("warmup").daemon().start(LiveNode::warmUp);
    }

    private ControlLoop createLoop() {
        return new ControlLoop(
                self,
                controller,
                this::poll,
                this::isAtRest,
                this::applyEffect,
                LiveNode::haltOnError);
    }

    private boolean isAtRest() {
        return watchdog.handle().isAtRest();
    }

    private static NodeCertificateRenewal renewedIfDue(
            Path state, ClusterIdentity identity, Membership membership) {
        var renewal = new NodeCertificateRenewal(state, identity, InstantSource.system());
        boolean _ = membership.find(identity.name()).map(renewal::renewIfDue).orElse(false);
        return renewal;
    }

    /** The operator who started a generation has confirmed that the other nodes are down. */
    private void confirmOthersIfRecovered(Membership membership) throws IOException {
        if (files.takeRecovered()) {
            membership.members().forEach(each -> loop.submit(new Input.Confirmed(each.name())));
        }
    }

    private void linksEnded(@Nullable Throwable error) {
        if (error != null) {
            haltOnError(error);
        }
    }

    /**
     * Halts the process after the failure of a component without which this node would keep its
     * resources but not manage them. The resources keep running, and the next daemon adopts them.
     */
    private static void haltOnError(Throwable error) {
        LOG.error("this node is halting because of an internal error", error);
        Runtime.getRuntime().halt(EX_SOFTWARE);
    }

    private static void warmUp() {
        for (int i = 0; i < WARMUP_RUNS; i++) {
            FailoverWarmup.run();
        }
    }

    /**
     * Starts the node of a state directory.
     *
     * @param superseded receives the new generation if the other nodes have continued without this
     *     one
     * @throws IOException if no cluster was set up or joined, or a component cannot be started
     */
    static LiveNode start(Path state, NodeSettings settings, Consumer<Long> superseded)
            throws IOException {
        NodeFiles files = new NodeFiles(state);
        if (files.membership().isEmpty()) {
            throw new IOException(
                    "this machine is not in a cluster: set one up with 'aplomb cluster"
                            + " setup NAME NODE...', or join one, also after a reinstallation,"
                            + " with 'aplomb cluster join MEMBER'");
        }
        ClusterIdentity identity =
                ClusterIdentity.load(state)
                        .orElseThrow(() ->
                                new IOException(state + ": the node's certificate is missing"));
        Membership membership = LocalStore.membership(files, identity.name()).orElseThrow();
        try {
            return new LiveNode(state, membership, identity, settings, superseded);
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the node's certificate: " + unusable.getMessage(), unusable);
        }
    }

    private LocalStore createLocalStore(Membership membership) throws IOException {
        Member me =
                membership
                        .find(self)
                        .orElseThrow(() -> new IOException(self + " is not in its own membership"));
        return new LocalStore(files, membership.id(), me, renewal, settings, this::isTrusted);
    }

    /**
     * Trusts every certificate holder except former members, so that members not yet known here are
     * accepted.
     */
    private boolean isTrusted(NodeSubject subject) {
        return !stateMachine.state().departed().contains(subject.id().toString());
    }

    /** Has this node replaced, once: both the controller and the store may ask for it. */
    private void rejoin(long generation) {
        if (rejoining.getAndSet(true)) {
            return;
        }
        failureReason = "the other nodes continued without this node; it is rejoining them";
        LOG.warn("{} (generation {})", failureReason, generation);
        Thread.ofVirtual().start(() -> superseded.accept(generation));
    }

    @Override
    public EventSink eventSink() {
        return settings.eventSink();
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public ClusterState state() {
        return stateMachine.state();
    }

    @Override
    public CompletableFuture<ClusterState> currentState() {
        return NodeFutures.mapFailure(store.currentState());
    }

    @Override
    public CompletableFuture<ClusterState> recentState() {
        return store.hasLeaderContact()
                ? CompletableFuture.completedFuture(state())
                : currentState();
    }

    @Override
    public long leaseLeftMs() {
        return TimeUnit.NANOSECONDS.toMillis(watchdog.handle().remainingNs());
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
        if (command instanceof Command.RecordFencing record
                && record.fencing().device().equals(FencingRecord.HUMAN)) {
            String target = record.fencing().target();
            fencing.confirm(target);
            loop.submit(new Input.Confirmed(target));
            if (store.status().leader().isEmpty()) {
                // The controller commits this once the survivor of two nodes has continued alone.
                return CompletableFuture.completedFuture(
                        new Reply.Accepted(stateMachine.state().version()));
            }
        }
        return NodeFutures.mapFailure(store.submit(command));
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        return NodeFutures.onThread(
                () -> new MembershipSteps(this, store.store()).changeTo(known, wanted));
    }

    @Override
    public NodeView view() {
        return NodeViews.of(
                self,
                controller,
                stateMachine,
                watchdog.handle(),
                links,
                store.store(),
                events,
                unavailableReason());
    }

    @Override
    public void supervisePaths(RequirementsSource requirements) {
        paths.start(requirements);
    }

    @Override
    public Map<String, PathFault> excluded() {
        return paths.excluded();
    }

    private String unavailableReason() {
        String reason = failureReason.isEmpty() ? store.problem() : failureReason;
        return reason.isEmpty() ? controller.waitReason() : reason;
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(Duration timeout) {
        return NodeFutures.onThread(() -> new IdleWaiter(this).await(timeout));
    }

    @Override
    public CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call) {
        return NodeFutures.onThread(() -> {
            var result =
                    executor.debug(
                            call.agent(),
                            call.resource(),
                            call.operation(),
                            call.parameters(),
                            call.verbose(),
                            call.timeout().toMillis());
            return new AgentDebugResult(
                    result.rc(),
                    result.status() == OperationResult.Status.TIMEOUT,
                    result.exitReason(),
                    result.output().text(),
                    result.output().error());
        });
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration timeout) {
        long session = stateMachine.state().sessionNumber(target);
        return fencing.fence(target, action, timeout.toMillis(), 0)
                .thenCompose(record ->
                        submit(new Command.RecordFencing(record, session)).thenApply(_ -> record));
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> listener) {
        return events.subscribe(listener);
    }

    @Override
    public Subscription subscribeState(Consumer<ClusterState> listener) {
        return stateMachine.feed().subscribe(listener);
    }

    /**
     * Runs to completion even if the caller is interrupted, because a partial stop would leave
     * resources unsupervised.
     */
    @Override
    public boolean stop(Duration timeout) {
        return NodeFutures.onThread(() -> leave(timeout)).join(); // not interruptible
    }

    private boolean leave(Duration timeout) throws InterruptedException {
        if (closed) {
            return true;
        }
        loop.submit(new Input.LeaveRequested());
        if (left.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            close(true);
            return true;
        }
        LOG.warn("{} did not leave gracefully within {}; stopping its resources", self, timeout);
        stopHere();
        return false;
    }

    /** Stops the guarded resources and then the node, without coordinating with the cluster. */
    void stopHere() throws InterruptedException {
        if (!closed) {
            stopping.stopOnce(controller.unguarded())
                    .forEach(each -> LOG.error("{} was not stopped", each));
            close(true);
        }
    }

    @Override
    public void detach() {
        if (!closed) {
            close(false);
        }
    }

    /**
     * Stops the components.
     *
     * @param leaving whether the watchdog exits too, after it has stopped any guarded resource
     */
    private void close(boolean leaving) {
        closed = true;
        paths.close();
        loop.close();
        stopping.cancel();
        alerts.close();
        executor.close();
        boolean stopped = leaving && watchdog.handle().shutDown();
        store.close();
        savedMembership.close();
        savedConfiguration.close();
        links.close(stopped);
        spool.close();
        agents.close();
        fencing.close();
        if (!leaving) {
            watchdog.handle().detach();
        }
    }

    /** Handles a change of the replicated state. Called on the store's thread. */
    private void changed(Input input) {
        ClusterState now =
                switch (input) {
                    case Input.Applied applied
                            when applied.command() instanceof Command.ChangeMembership
                                    || applied.command() instanceof Command.ReplaceConfiguration ->
                            applied.state();
                    case Input.Restored restored -> restored.state();
                    default -> null;
                };
        if (now != null && isOfThisNode(now.membership())) {
            adopt(now);
            // At a start, the snapshot can be older than the file.
            if (input instanceof Input.Applied
                    || new SavedConfiguration(files.state()).isOlderThan(now)) {
                savedConfiguration.save(now);
            }
        }
        loop.submit(input);
    }

    /**
     * Applies a new configuration locally. Errors must not propagate, because they would stop the
     * store on all nodes at once.
     */
    private void adopt(ClusterState now) {
        try {
            setMembers(now.membership());
            watchdog.setSettings(SafetySettings.of(now.cib()).settings());
            fencing.configuration(now);
        } catch (RuntimeException defect) {
            LOG.error("cannot apply the committed configuration on this node", defect);
        }
        savedMembership.save(now.membership());
    }

    private void setMembers(Membership membership) {
        List<Peer> members = MembershipConversions.peers(membership);
        watchdog.setMembers(members);
        links.setPeers(members);
    }

    /** Lets the store elect another leader without waiting for its timeout. */
    private void suspect(String node) {
        StoreSupervisor known = store;
        if (known != null) { // the links start before the store
            known.onPeerDead(node);
        }
    }

    /**
     * Returns whether a membership concerns this incarnation of the node. One from before the node
     * rejoined or recovered is obsolete.
     */
    private boolean isOfThisNode(Membership now) {
        Membership saved = savedMembership.get();
        return now.generation() >= saved.generation()
                && now.find(self)
                        .map(Member::identity)
                        .equals(saved.find(self).map(Member::identity));
    }

    private List<Input> poll() {
        List<Input> inputs = new ArrayList<>(1);
        gate.poll();
        alerts.update(stateMachine.state(), controller.isEstablishedLeader());
        if (System.nanoTime() - lastPollNs > POLL_INTERVAL_NS) {
            lastPollNs = System.nanoTime();
            checkCertificate();
            if (store.hasLeaderContact()) {
                versions.poll(store::refuse);
            }
            hardwareWatchdog.poll(watchdog.handle().isDeviceFed());
            StoreStatus status = store.status();
            watchdog.poll(store.hasLeaderContact(), links::isUp);
            watchdog.limitDaemonTimeout(store.daemonTimeoutLimitMs());
            LeadershipReconciler.correction(status, controller.leader(), controller.leaderTerm())
                    .ifPresent(inputs::add);
            if (controller.isEstablishedLeader()) {
                rejoins.poll(stateMachine.state(), controller::isOfThisGeneration);
                repair.poll(
                        stateMachine.state().membership(),
                        status.members(),
                        store.store(),
                        controller::isOfThisGeneration);
            } else {
                repair.reset();
            }
        }
        return inputs;
    }

    private void checkCertificate() {
        if (System.nanoTime() - lastCertificateNs > CERTIFICATE_CHECK_NS) {
            lastCertificateNs = System.nanoTime();
            Thread.ofVirtual().start(this::renew);
        }
    }

    private void renew() {
        Optional<Member> me = stateMachine.state().membership().find(self);
        if (me.isPresent() && renewal.renewIfDue(me.get())) {
            try {
                links.setIdentity(renewal.identity());
            } catch (GeneralSecurityException unusable) {
                LOG.error("the new certificate is unusable: {}", unusable.getMessage());
            }
        }
    }

    private void applyEffect(Effect effect) {
        switch (effect) {
            case Effect.Submit submit -> store.submitLater(submit.command());
            case Effect.Send send -> messages.send(send.to(), send.message());
            case Effect.Execute execute -> gate.submit(execute.request());
            case Effect.Forget forget -> gate.forget(forget.resource());
            case Effect.AdoptResources _ -> gate.adopt();
            case Effect.StopEverything stop -> stopping.start(stop.reason(), stop.except());
            case Effect.Fence fence -> fence(fence);
            case Effect.ConfigureLease lease -> watchdog.configure(lease.configuration());
            case Effect.LeaderSuspected leader -> suspect(leader.node());
            case Effect.ContinueAlone alone -> store.continueAlone(alone.reason());
            case Effect.RejoinGeneration restart -> rejoin(restart.generation());
            case Effect.Left _ -> left.countDown();
            case Effect.Report report -> report(report.event());
        }
    }

    private void report(ClusterEvent event) {
        events.add(event);
        emitter.event(event, System.currentTimeMillis());
    }

    private void fence(Effect.Fence fence) {
        var _ =
                fencing.fence(fence.target(), fence.action(), fence.timeoutMs(), fence.delayMs())
                        .whenComplete((record, failure) ->
                                loop.submit(
                                        new Input.FencingFinished(
                                                record != null
                                                        ? record
                                                        : new FencingRecord(
                                                                fence.target(),
                                                                fence.action(),
                                                                "",
                                                                self,
                                                                false,
                                                                System.currentTimeMillis(),
                                                                String.valueOf(failure)))));
    }

    /** Connects the store to the rest of this node. */
    private final class StoreOwner implements StoreSupervisor.Owner {
        /** Whether the last loss of the quorum was due to an exclusion, which has its own alarm. */
        private volatile boolean explained;

        @Override
        public void submit(Input input) {
            loop.submit(input);
        }

        @Override
        public boolean isReachable(String node) {
            return links.isUp(node);
        }

        @Override
        public boolean isExcluded() {
            return excluded().containsKey(self);
        }

        @Override
        public void storeChanged(boolean working, String description) {
            degraded(description);
        }

        @Override
        public void quorumChanged(boolean present, String description) {
            if (!present) {
                explained = isExcluded();
            }
            if (!explained) {
                alerts.sendLocal(
                        new AlertEvent.QuorumChanged(self, present, description),
                        stateMachine.state(),
                        System.currentTimeMillis());
            }
            degraded((present ? "quorum regained: " : "quorum lost: ") + description);
        }

        private void degraded(String text) {
            long nowMs = System.currentTimeMillis();
            report(
                    new ClusterEvent(
                            ClusterEvent.Kind.DEGRADED, nowMs, System.nanoTime(), self, "", text));
        }

        @Override
        public void superseded(long generation) {
            rejoin(generation);
        }

        @Override
        public void halt(Throwable reason) {
            haltOnError(reason);
        }
    }
}
