package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.AgentPlaces;
import io.aplomb.cluster.agent.AgentSpool;
import io.aplomb.cluster.agent.Agents;
import io.aplomb.cluster.agent.Executor;
import io.aplomb.cluster.controller.ClusterEvent;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.CommandCodec;
import io.aplomb.cluster.controller.Controller;
import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Message;
import io.aplomb.cluster.controller.OperationOrder;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.Rehearsal;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.heartbeat.DownCause;
import io.aplomb.cluster.heartbeat.LinkListener;
import io.aplomb.cluster.heartbeat.LinkLoss;
import io.aplomb.cluster.heartbeat.Links;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.notify.Alerts;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreListener;
import io.aplomb.cluster.store.StoreStatus;
import io.aplomb.cluster.watchdog.Guard;
import io.aplomb.cluster.watchdog.GuardDiary;
import io.aplomb.cluster.watchdog.GuardReport;
import io.aplomb.cluster.watchdog.GuardSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node, which wires together the store, the links, the lease watchdog, the executor and the {@link Controller} that directs them. <p>The controller thread starts all actions and never waits for them. Their results come back as inputs. */
final class LiveNode implements ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(LiveNode.class);
    private static final int OPERATIONS_AT_ONCE = 16;

    /** Exit code for an internal error: EX_SOFTWARE of sysexits(3). */
    private static final int DEFECT = 70;

    private static final int FOUNDING_S = 5;
    private static final long LOOK_NS = 100_000_000;
    private static final long CERTIFICATE_NS = 3_600_000_000_000L;

    /** Number of warm-up runs. The first loads classes, and the others trigger JIT compilation. */
    private static final int REHEARSALS = 3;

    private final String self;
    private final NodeFiles files;
    private final NodeSettings settings;
    private final Renewal renewal;
    private final EventLog events = new EventLog();
    private final ClusterNews news;
    private final StateKeeper keeper;
    private final Controller controller;
    private final ControlLoop loop;
    private final Guard guard;
    private final LeaseKeeper leases;
    private final NodeFencing fencing;
    private final Agents agents;
    private final AgentSpool spool;
    private final Executor executor;
    private final Stopping stopping;
    private final Links links;
    private final Tuning tuning;
    private final WatchdogNews watchdog = new WatchdogNews(this);
    private final Returns returns = new Returns(this);
    private final StoreWatch stores = new StoreWatch();
    private final Alerts alerts;
    private final OwnStore own;
    private final Consumer<Long> superseded;

    /** Replaced when this node continues alone. */
    private volatile Store store;

    /** Held while the store is replaced or closed, so that a stopped node cannot open a new one. */
    private final Object replacing = new Object();

    /** The membership according to this machine's disk. If its generation is newer than the committed one, it is committed next. */
    private volatile Membership begun;

    /** The membership last written to disk. Confined to the store's thread. */
    private @Nullable Membership kept;

    /** An operator's fencing confirmation that could not be committed for lack of a leader. */
    private volatile Command.@Nullable RecordFencing confirmed;

    private final CountDownLatch left = new CountDownLatch(1);

    /** Operations that are waiting for a lease. Confined to the controller thread. */
    private final Deque<OperationOrder> waiting = new ArrayDeque<>();

    private long lastLookNs = System.nanoTime();
    private long lastCertificateNs = System.nanoTime();
    private volatile boolean caughtUp;
    private volatile String broken = "";
    private volatile boolean closed;

    private LiveNode(
            Path state,
            Membership membership,
            ClusterIdentity known,
            NodeSettings settings,
            Consumer<Long> superseded)
            throws IOException, GeneralSecurityException {
        this.self = known.name();
        this.renewal = new Renewal(state, known, InstantSource.system());
        boolean _ = membership.find(self).map(renewal::check).orElse(false);
        ClusterIdentity identity = renewal.identity();
        this.begun = membership;
        this.superseded = superseded;
        this.settings = settings;
        this.news = new ClusterNews(settings.news());
        this.files = new NodeFiles(state);
        this.controller =
                new Controller(self, UUID.randomUUID().toString(), Map.of(), System.nanoTime());
        this.loop =
                new ControlLoop(
                        self, controller, this::look, this::carryOut, LiveNode::endByDefect);
        this.keeper = new StateKeeper(membership, this::changed);
        this.own = ownStore(membership);
        try (Parts parts = new Parts()) {
            GuardDiary diary = files.guardDiary();
            news.guardBefore(diary);
            this.guard = parts.add(Guard.start(GuardSettings.DEFAULT, diary, this::guardSays));
            this.leases =
                    new LeaseKeeper(
                            self,
                            new LeaseFile(state, System.nanoTime()),
                            guard,
                            () -> loop.tell(new Input.Tick()));
            this.fencing = parts.add(settings.fencing().apply(self));
            AgentPlaces places = AgentPlaces.of(self, state);
            this.agents = parts.add(Agents.open(places, fencing));
            this.executor =
                    parts.add(
                            Executor.start(
                                    SystemTime.INSTANCE,
                                    agents,
                                    new ExecutorNews(loop, guard, news),
                                    OPERATIONS_AT_ONCE,
                                    1));
            this.stopping = new Stopping(executor, () -> loop.tell(new Input.AllStopped()));
            loop.tell(new Input.Restored(keeper.state()));
            if (files.takeRecovered()) {
                // The operator who started this generation has confirmed that the others are down.
                membership.members().forEach(each -> loop.tell(new Input.Confirmed(each.name())));
            }
            this.links = parts.add(Links.start(identity, settings.links(), new Hearing(), leases));
            links.setPeers(Places.peers(membership));
            this.tuning = new Tuning(settings.links(), links, guard);
            this.store = parts.add(own.open(membership, keeper, new Watching()));
            this.alerts = parts.add(new Alerts(self, this::submit));
            this.spool = AgentSpool.open(places, new AgentQuestions(this), settings.program());
            parts.complete();
        }
        var _ = links.ended().whenComplete((_, fault) -> linksEnded(fault));
        loop.start();
        Thread _ = Thread.ofPlatform().name("warmup").daemon().start(LiveNode::rehearse);
    }

    private void linksEnded(@Nullable Throwable fault) {
        if (fault != null) {
            endByDefect(fault);
        }
    }

    /** Halts the process after the failure of a component without which this node would keep its resources but not manage them. Other nodes then consider it dead, and the watchdog stops its resources. */
    private static void endByDefect(Throwable fault) {
        LOG.error("this node is halting because of an internal error", fault);
        Runtime.getRuntime().halt(DEFECT);
    }

    private static void rehearse() {
        for (int i = 0; i < REHEARSALS; i++) {
            List<OperationOrder> _ = Rehearsal.run();
        }
    }

    /** Starts the node of a state directory. @param superseded receives the new generation if the other nodes have continued without this one @throws IOException if no cluster was set up or joined, or a component cannot be started */
    static LiveNode start(Path state, NodeSettings settings, Consumer<Long> superseded)
            throws IOException {
        NodeFiles files = new NodeFiles(state);
        if (files.membership().isEmpty()) {
            throw new IOException(
                    "this machine is not in a cluster: set one up with 'aplomb cluster"
 + " setup NAME NODE...'");
        }
        ClusterIdentity identity =
                ClusterIdentity.load(state)
                        .orElseThrow(
                                () -> new IOException(state + ": the node's certificate is missing"));
        Membership membership = OwnStore.membership(files, identity.name()).orElseThrow();
        try {
            return new LiveNode(state, membership, identity, settings, superseded);
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the node's certificate: " + unusable.getMessage(), unusable);
        }
    }

    private OwnStore ownStore(Membership membership) throws IOException {
        Member me =
                membership
                        .find(self)
                        .orElseThrow(() -> new IOException(self + " is not in its own membership"));
        return new OwnStore(files, membership.id(), me, renewal, settings, this::isTrusted);
    }

    /** Trusts every certificate holder except former members, so that members not yet known here are accepted. */
    private boolean isTrusted(NodeSubject subject) {
        return !keeper.state().departed().contains(subject.id().toString());
    }

    private void beginAnew(long generation) {
        broken = "the other nodes continued without this node; it is rejoining them";
        LOG.warn("{} (generation {})", broken, generation);
        Thread.ofVirtual().start(() -> superseded.accept(generation));
    }

    /** Makes this node the only voter, because the other node of a two-node cluster is certainly down. */
    private void goOnAlone(String reason) {
        synchronized (replacing) {
            if (!closed) {
                LOG.warn("{} continues alone: {}", self, reason);
                replaceStore();
            }
        }
    }

    private void replaceStore() {
        store.close();
        try {
            begun = own.goOnAlone(keeper.state().membership());
            store = own.open(begun, keeper, new Watching());
        } catch (IOException refused) {
            broken = "cannot continue alone: " + refused.getMessage();
            LOG.error("{}", broken);
        }
    }

    /** Commits the new generation on becoming leader. The other nodes have no vote until they return. */
    private void agreeOnGeneration() {
        if (keeper.state().membership().generation() < begun.generation()) {
            submitLater(new Command.ChangeMembership(null, begun));
        }
        Command.RecordFencing record = confirmed;
        if (record != null) {
            confirmed = null;
            submitLater(record);
        }
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public ClusterState state() {
        return keeper.state();
    }

    @Override
    public CompletableFuture<ClusterState> settled() {
        return Answers.answered(store.barrier().thenApply(_ -> keeper.state()));
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
        if (command instanceof Command.RecordFencing record
                && record.fencing().device().equals(FencingRecord.HUMAN)) {
            String target = record.fencing().target();
            fencing.confirm(target);
            loop.tell(new Input.Confirmed(target));
            if (store.status().leader().isEmpty()) {
                // This lets the survivor of two nodes continue. Nothing can be committed before
                // that.
                confirmed = record;
                return CompletableFuture.completedFuture(
                        new Reply.Accepted(keeper.state().version()));
            }
        }
        return Answers.answered(
                keeper.founded()
                        // on timeout, let the store report why it has no leader
                        .completeOnTimeout(null, FOUNDING_S, TimeUnit.SECONDS)
                        .thenCompose(
                                _ ->
                                        store.submit(
                                                CommandCodec.encode(
                                                        command, System.currentTimeMillis())))
                        .thenCompose(
                                reply ->
                                        store.barrier()
                                                .thenApply(_ -> CommandCodec.decodeReply(reply))));
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        return Answers.onThread(() -> new MembershipSteps(this, store).become(known, wanted));
    }

    @Override
    public NodeView view() {
        return NodeViews.of(self, controller, keeper, leases, links, store, events, troubles());
    }

    private String troubles() {
        return broken.isEmpty() ? controller.waiting() : broken;
    }

    @Override
    public CompletableFuture<Boolean> idle(Duration limit) {
        return Answers.onThread(() -> new Idleness(this).await(limit));
    }

    @Override
    public CompletableFuture<AgentRun> debug(AgentCall call) {
        return Answers.onThread(
                () -> {
                    var answer =
                            executor.debug(
                                    call.agent(),
                                    call.resource(),
                                    call.operation(),
                                    call.parameters(),
                                    call.verbose(),
                                    call.limit().toMillis());
                    return new AgentRun(
                            answer.rc(),
                            answer.status() == OperationResult.Status.TIMEOUT,
                            answer.exitReason(),
                            answer.output().text(),
                            answer.output().error());
                });
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration limit) {
        long session = keeper.state().sessionNumber(target);
        return fencing.fence(target, action, limit.toMillis(), 0)
                .thenCompose(
                        record ->
                                submit(new Command.RecordFencing(record, session))
                                        .thenApply(_ -> record));
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> listener) {
        return events.subscribe(listener);
    }

    /** Runs to completion even if the caller is interrupted, because a partial stop would leave resources unsupervised. */
    @Override
    public boolean stop(Duration limit) {
        return Answers.onThread(() -> leave(limit)).join(); // not interruptible
    }

    private boolean leave(Duration limit) throws InterruptedException {
        if (closed) {
            return true;
        }
        loop.tell(new Input.LeaveRequested());
        if (left.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            close();
            return true;
        }
        LOG.warn("{} did not leave gracefully within {}; stopping its resources", self, limit);
        stopHere();
        return false;
    }

    /** Stops all local resources and then the node, without coordinating with the cluster. */
    void stopHere() throws InterruptedException {
        if (closed) {
            return;
        }
        executor.stopAll().forEach(each -> LOG.error("{} was not stopped", each));
        loop.close();
        executor.close();
        if (!executor.held().isEmpty()) {
            // Do this while the other nodes still consider this one alive and do not start its
            // resources.
            LOG.warn("leaving these resources to the lease watchdog: {}", executor.held());
            guard.closeAndStop();
        }
        close();
    }

    private void close() {
        closed = true;
        loop.close();
        alerts.close();
        links.close(true);
        synchronized (replacing) {
            store.close();
        }
        executor.close();
        spool.close();
        agents.close();
        fencing.close();
        guard.close();
    }

    /** Handles a change of the replicated state. Called on the store's thread. */
    private void changed(Input input) {
        loop.tell(input);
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
        }
    }

    /** Applies a new configuration locally. Errors must not propagate, because they would stop the store on all nodes at once. */
    private void adopt(ClusterState now) {
        try {
            links.setPeers(Places.peers(now.membership()));
            tuning.become(SafetySettings.of(now.cib()).settings());
            fencing.configuration(now);
        } catch (RuntimeException defect) {
            LOG.error("cannot apply the committed configuration on this node", defect);
        }
        keep(now.membership());
    }

    private void keep(Membership now) {
        if (now.equals(kept)) {
            return;
        }
        try {
            files.write(now);
            kept = now;
        } catch (IOException full) {
            LOG.error("cannot save the membership: {}", full.getMessage());
        }
    }

    /** Returns whether a membership concerns this incarnation of the node. The log is replayed from its start, and entries from before the node joined or rejoined are obsolete. */
    private boolean isOfThisNode(Membership now) {
        return now.generation() >= begun.generation()
                && now.find(self)
                        .map(Member::identity)
                        .equals(begun.find(self).map(Member::identity));
    }

    private List<Input> look() {
        List<Input> seen = new ArrayList<>(1);
        lookAtLease().ifPresent(seen::add);
        alerts.look(keeper.state(), controller.isInOffice());
        if (System.nanoTime() - lastLookNs > LOOK_NS) {
            lastLookNs = System.nanoTime();
            tuning.look();
            lookAtCertificate();
            watchdog.look();
            StoreStatus status = store.status();
            Leadership.correction(status, controller.leader(), controller.leadsTerm())
                    .ifPresent(
                            input -> {
                                caughtUp = caughtUp || input instanceof Input.Leads;
                                seen.add(input);
                            });
            if (controller.isInOffice()) {
                returns.look(keeper.state(), controller::isOfThisGeneration);
                seen.addAll(stores.look(status, links::isUp, lastLookNs));
            }
        }
        return seen;
    }

    private void lookAtCertificate() {
        if (System.nanoTime() - lastCertificateNs > CERTIFICATE_NS) {
            lastCertificateNs = System.nanoTime();
            Thread.ofVirtual().start(this::renew);
        }
    }

    private void renew() {
        Optional<Member> me = keeper.state().membership().find(self);
        if (me.isPresent() && renewal.check(me.get())) {
            try {
                links.setIdentity(renewal.identity());
            } catch (GeneralSecurityException unusable) {
                LOG.error("the new certificate is unusable: {}", unusable.getMessage());
            }
        }
    }

    private Optional<Input> lookAtLease() {
        Optional<Input> change =
                switch (leases.look()) {
                    case NONE -> Optional.empty();
                    case HELD -> Optional.of(new Input.LeaseHeld());
                    case LAPSED -> Optional.of(new Input.LeaseLapsed());
                };
        while (!waiting.isEmpty() && leases.leftNs() > 0) {
            begin(waiting.remove());
        }
        return change;
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Submit submit -> submitLater(submit.command());
            case Effect.Send send -> send(send.to(), send.message());
            case Effect.Execute execute -> {
                if (leases.leftNs() > 0) {
                    begin(execute.order());
                } else {
                    waiting.add(execute.order());
                }
            }
            case Effect.Forget forget -> forget(forget.resource());
            case Effect.StopEverything stop -> {
                waiting.clear();
                stopping.begin(stop.reason());
            }
            case Effect.Fence fence -> fence(fence);
            case Effect.UpdateLeases update -> {
                leases.update(update);
                links.hurry();
            }
            case Effect.TellBarred tell ->
                    send(
                            tell.to(),
                            new Message.Barred(
                                    tell.node(),
                                    tell.session(),
                                    tell.bar(),
                                    leases.remainingMs(tell.node())));
            case Effect.OnLapse lapse -> leases.policy(lapse.policy());
            case Effect.GoOnAlone alone ->
                    Thread.ofVirtual().start(() -> goOnAlone(alone.reason()));
            case Effect.BeginAnew anew -> beginAnew(anew.generation());
            case Effect.Left _ -> left.countDown();
            case Effect.Report report -> report(report.event());
        }
    }

    private void report(ClusterEvent event) {
        // Do not report events from the replay of old log entries.
        if (caughtUp) {
            events.add(event);
            news.event(event, System.currentTimeMillis());
        }
    }

    private void submitLater(Command command) {
        var _ =
                store.submit(CommandCodec.encode(command, System.currentTimeMillis()))
                        .whenComplete(
                                (_, failure) -> {
                                    if (failure != null) {
                                        LOG.debug(
                                                "{} was not committed: {}",
                                                command,
                                                failure.toString());
                                        loop.tell(
                                                new Input.NotCommitted(
                                                        command, failure.toString()));
                                    }
                                });
    }

    private void send(String to, Message message) {
        if (to.equals(self)) {
            loop.tell(new Input.Received(self, message));
        } else if (!links.send(to, message.encode())) {
            LOG.debug("{} to {} was dropped", message, to);
        }
    }

    private void begin(OperationOrder order) {
        if (!order.operation().equals("cancel")) {
            news.begins(order);
            executor.execute(order);
            return;
        }
        String operation = order.parameters().getOrDefault("CRM_meta_operation", "monitor");
        boolean _ = executor.cancel(order.resource(), operation, order.intervalMs());
        long nowS = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        loop.tell(
                new Input.Finished(
                        new OperationResult(
                                order, 0, 0, OperationResult.Status.DONE, "", 0, 0, nowS, nowS)));
    }

    private void forget(String resource) {
        for (OperationOrder order : executor.recurring()) {
            if (order.resource().equals(resource)) {
                boolean _ =
                        executor.cancel(order.resource(), order.operation(), order.intervalMs());
            }
        }
    }

    private void fence(Effect.Fence fence) {
        var _ =
                fencing.fence(fence.target(), fence.action(), fence.timeoutMs(), fence.delayMs())
                        .whenComplete(
                                (record, failure) ->
                                        loop.tell(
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

    private void guardSays(GuardReport said) {
        switch (said) {
            case GuardReport.Ready ready -> LOG.info("the lease watchdog is process {}", ready.pid());
            case GuardReport.Seen _ -> {
                // handled by LeaseWatchdog itself
            }
            case GuardReport.Lapsed lapsed -> {
                LOG.warn("the lease has expired (detected {} ms late): {}", lapsed.lateMs(), lapsed.policy());
                loop.tell(new Input.Tick());
            }
            case GuardReport.Stopped stopped -> {
                news.guard(stopped);
                LOG.warn("the lease watchdog stopped {}: {}", stopped.id(), stopped.rc());
            }
            case GuardReport.Demoted demoted -> LOG.warn("the lease watchdog demoted {}", demoted.id());
            case GuardReport.AllStopped all ->
                    LOG.warn("the lease watchdog finished in {} ms, {} failed", all.ms(), all.failed());
            case GuardReport.SelfFencing self ->
                    LOG.error("resetting this machine: {}", self.method());
            case GuardReport.Watchdog fed -> watchdog.fed(fed.fed());
            case GuardReport.Remark remark -> LOG.info("lease watchdog: {}", remark.text());
            case GuardReport.Died died -> {
                watchdog.fed(false);
                LOG.error("the lease watchdog died: {}", died.how());
            }
        }
    }

    /** Handles link events on the detector thread. */
    private final class Hearing implements LinkListener {
        @Override
        public void peerUp(String peer) {
            loop.tell(new Input.PeerUp(peer));
        }

        @Override
        public void peerDown(String peer, DownCause cause, long silentNs) {
            news.peerDown(peer, cause, silentNs);
            Input.Loss loss =
                    switch (cause) {
                        case PROCESS_DEATH -> Input.Loss.PROCESS_DEATH;
                        case GOODBYE -> Input.Loss.GOODBYE;
                        case SILENCE, GIVEN_UP, REMOVED -> Input.Loss.SILENCE;
                    };
            loop.tell(new Input.PeerDown(peer, loss));
            Store known = store;
            if (known != null) {
                // the links start before the store
                Thread.ofVirtual().start(() -> known.onPeerDead(peer));
            }
        }

        @Override
        public void linkDown(String peer, int link, LinkLoss why) {
            news.link(peer, link, false);
            event(NodeEvent.Kind.LINK, peer, "link " + link + " is lost: " + why);
        }

        @Override
        public void linkUp(String peer, int link) {
            news.link(peer, link, true);
            event(NodeEvent.Kind.LINK, peer, "link " + link + " works");
        }

        private void event(NodeEvent.Kind kind, String peer, String text) {
            long nowMs = System.currentTimeMillis();
            Thread.ofVirtual()
                    .start(() -> events.add(new NodeEvent(nowMs, kind, self, peer, text)));
        }

        @Override
        public void message(String peer, byte[] bytes) {
            Message message = Message.decode(bytes);
            if (message != null) {
                loop.tell(new Input.Received(peer, message));
            }
        }
    }

    /** Handles store events. */
    private final class Watching implements StoreListener {
        @Override
        public void applied(long term, long index, byte[] command, byte[] reply) {
            // The state machine reports these itself, in the same order.
        }

        @Override
        public void leads(long term) {
            caughtUp = true;
            loop.tell(new Input.Leads(term));
            agreeOnGeneration();
        }

        @Override
        public void follows(Optional<MemberId> leader, long term) {
            caughtUp = caughtUp || leader.isPresent();
            loop.tell(new Input.Follows(leader.map(MemberId::name).orElse(null), term));
        }

        @Override
        public void removed() {
            broken = "this node was removed from the cluster";
            LOG.warn("{}", broken);
        }

        @Override
        public void superseded(long generation) {
            beginAnew(generation);
        }

        @Override
        public void broken(String reason) {
            broken = reason;
            LOG.error("the store has failed: {}", reason);
        }
    }
}
