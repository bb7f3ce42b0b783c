package io.aplomb.sites.node;

import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus.SiteCopy;
import io.aplomb.base.Clock;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeView;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.ServerStatus;
import io.aplomb.databases.verify.ContentRequest;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.time.Loop;
import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import io.aplomb.sites.ticket.Arbiter;
import io.aplomb.sites.ticket.Decisions;
import io.aplomb.sites.ticket.LeaseClock;
import io.aplomb.sites.ticket.LeaseState;
import io.aplomb.sites.ticket.Requests;
import io.aplomb.sites.ticket.Situation;
import io.aplomb.storage.mirror.node.SiteMirror;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One node's part in a linked site. Thread-safe.
 *
 * <p>Every node exchanges reports with the other site, renews the lease and enforces it, so that
 * none depends on another for its safety. The first node that is online is also the {@link
 * Coordinator}. Each task has its own thread, because each can block on the network.
 */
public final class SiteMember {

    private static final long PAUSE_MS = 1_000;
    private static final long GUARD_PAUSE_MS = 250;

    /** The pause of the coordinator while clients wait. */
    private static final long MOVING_PAUSE_MS = 50;

    /** A step that takes longer is waiting for an administrator. */
    private static final long MOVING_LIMIT_MS = 60_000;

    /** The age beyond which a report or an answer no longer shows the present. */
    private static final long RECENT_MS = 5_000;

    private final ClusterNode node;
    private final Services services;
    private final SiteStore store;
    private final SiteGate gate;
    private final Environment environment;
    private final Clock clock;
    private volatile String fingerprint;
    private final long startedAtMs;
    private final LeaseClock leaseClock; // guarded by itself
    private final TextCopies texts = new TextCopies();
    private final ForeignConnection toPeer;
    private final ForeignConnection forDatabases;
    private final ForeignConnection toArbitrator;
    private final Loop exchange;
    private final Loop arbitration;
    private final Loop guarding;
    private final Loop coordination;
    private final Loop copying;
    private final List<Loop> loops;
    private boolean startForgotten; // confined to the guard
    private volatile Pairing seen;
    private volatile long stepSinceMs;
    private volatile Optional<Timed<SiteReport>> report = Optional.empty();
    private volatile Optional<Timed<Arbiter.Answer>> answer = Optional.empty();
    private volatile Timed<List<SiteCopy>> copies;

    /** A value, and a time before it was obtained, on the monotonic clock. */
    record Timed<T>(T value, long atMs, Clock clock) {

        long ageMs() {
            return clock.monotonicMs() - atMs;
        }
    }

    SiteMember(ClusterNode node, Services services, Environment environment, Pairing first)
            throws IOException {
        this.node = node;
        this.services = services;
        this.store = new SiteStore(node);
        this.gate = new SiteGate(node, services.state());
        this.leaseClock = new LeaseClock(countStart(gate));
        this.seen = first;
        this.environment = environment;
        this.clock = environment.clock();
        this.fingerprint = environment.fingerprint();
        this.startedAtMs = nowMs();
        this.stepSinceMs = startedAtMs;
        this.copies = new Timed<>(List.of(), startedAtMs, clock);
        this.toPeer = new ForeignConnection(environment, node.self());
        this.forDatabases = new ForeignConnection(environment, node.self());
        this.toArbitrator = new ForeignConnection(environment, node.self());
        this.exchange = environment.loop("site-exchange", this::exchange, this::pauseMs);
        this.arbitration = environment.loop("site-arbitration", this::arbitrate, () -> PAUSE_MS);
        this.guarding = environment.loop("site-guard", this::guard, () -> GUARD_PAUSE_MS);
        this.coordination =
                environment.loop(
                        "site-coordinator", new Coordinator(this, store)::run, this::pauseMs);
        this.copying = environment.loop("site-texts", this::copy, () -> PAUSE_MS);
        StartupCheck startup = new StartupCheck(this, gate, services);
        this.loops =
                List.of(
                        exchange,
                        arbitration,
                        coordination,
                        guarding,
                        environment.loop(
                                "site-startup",
                                startup::run,
                                () -> startup.hasPassed() ? PAUSE_MS : GUARD_PAUSE_MS),
                        environment.loop("site-members", this::askMembers, () -> PAUSE_MS),
                        environment.loop("site-lag", this::measure, () -> PAUSE_MS),
                        copying);
    }

    /** A full or failed disk must not keep the lease from being enforced. */
    private static int countStart(SiteGate gate) {
        try {
            return gate.countStart();
        } catch (IOException _) {
            return 1;
        }
    }

    private long nowMs() {
        return clock.monotonicMs();
    }

    void start() {
        loops.forEach(Loop::start);
    }

    void stop() throws IOException {
        loops.forEach(Loop::stop);
        toPeer.close();
        forDatabases.close();
        toArbitrator.close();
    }

    /**
     * Notes every state that the node applies, so that no change of the step is missed. It does not
     * block.
     */
    void changed(Pairing now) {
        if (!now.progress().equals(seen.progress()) || !now.ticket().equals(seen.ticket())) {
            stepSinceMs = nowMs();
            List.of(guarding, exchange, arbitration, coordination).forEach(Loop::wake);
        }
        seen = now;
    }

    /** Returns the time since this node has seen a site's step begin, or 0 if it has not yet. */
    long stepAgeMs(Pairing site) {
        Pairing known = seen;
        return known.progress().equals(site.progress()) && known.ticket().equals(site.ticket())
                ? nowMs() - stepSinceMs
                : 0;
    }

    private long pauseMs() {
        boolean moving =
                (seen.step().isMoving() && nowMs() - stepSinceMs < MOVING_LIMIT_MS)
                        || (seen.step() == Step.STANDBY
                                && recentReport()
                                        .filter(each ->
                                                each.state().progress().step() == Step.FREEZING)
                                        .isPresent());
        return moving && isCoordinator() ? MOVING_PAUSE_MS : PAUSE_MS;
    }

    /**
     * Returns the nodes that are online, the coordinator first. One whose daemon is away comes
     * last.
     */
    public List<String> online() {
        ClusterState state = node.state();
        Set<String> reachable =
                node.view().members().stream()
                        .filter(NodeView.MemberView::reachable)
                        .map(NodeView.MemberView::name)
                        .collect(Collectors.toSet());
        return state.membership().members().stream()
                .filter(each -> each.runsResources() && state.isUp(each.name()))
                .map(each -> each.name())
                .sorted(
                        Comparator.comparing((String name) -> !reachable.contains(name))
                                .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    boolean isCoordinator() {
        return online().indexOf(node.self()) == 0;
    }

    /** Returns the items of a state of this site. */
    public LocalItems items(Pairing site) {
        return new LocalItems(node, services, site.configuration());
    }

    /** Returns the cluster's secrets. */
    public SecretStore secrets() {
        return new SecretStore(node, services.state());
    }

    Clock clock() {
        return clock;
    }

    SiteReport ownReport(Pairing site, boolean renewed) {
        LocalItems items = items(site);
        return new SiteReport(
                site.link().identity(),
                node.self(),
                site.link().local(),
                online(),
                Situation.Peer.of(site),
                site.configuration().items(),
                items.databaseSummaries(),
                items.directorySummaries(),
                items.copiedTexts().stream()
                        .collect(
                                Collectors.toMap(
                                        Item::label, item -> items.stamp(items.inUse(item)))),
                texts.copiedStamps(),
                ownCopies(),
                readiness(site),
                renewed);
    }

    private SiteReport.Readiness readiness(Pairing site) {
        return new SiteReport.Readiness(
                !items(site).application().enabled().isEmpty(),
                SafetySettings.of(node.state().cib()).settings().daemonTimeoutMs(),
                services.platform().report(),
                SiteReport.LastDrill.of(site),
                false);
    }

    StandbyReadiness standbyReadiness(Pairing site) {
        return new StandbyReadiness(
                site, readiness(site), report.map(last -> last.value().readiness()));
    }

    /** Returns why the standby site's platform would not work after a move. */
    public List<String> platformObstacles(Pairing site) {
        return standbyReadiness(site).obstacles();
    }

    private void exchange() throws IOException, InterruptedException {
        Pairing site = store.pairing();
        // A site without a quorum could not act on an answer, so it must neither seem to be alive
        // nor renew a lease. Other reports do neither.
        SiteReport own = ownReport(site, false);
        if (own.isAuthoritative() || site.ticket().lease().isPresent()) {
            site = stateToReport(recentReport());
            own = ownReport(site, false);
        }
        long sentAtMs = nowMs();
        SiteReport theirs = toPeer.call(peerMachines(site), Sites.EXCHANGE, own);
        if (theirs.renewed()) {
            renewed(site.ticket(), sentAtMs);
        }
        receive(theirs, sentAtMs);
        if (!theirs.isAuthoritative() && !theirs.online().isEmpty()) {
            toPeer.prefer(theirs.online().getFirst());
        }
    }

    /** Answers the other site's report. */
    SiteReport answer(SiteReport theirs) throws IOException, InterruptedException {
        long receivedAtMs = nowMs();
        if (theirs.isAuthoritative()) {
            receive(theirs, receivedAtMs);
        } else {
            learn(theirs);
        }
        Pairing site = stateToReport(Optional.of(theirs));
        return ownReport(site, Decisions.renews(site, theirs.state().ticket()));
    }

    /**
     * Returns this site's state, provided that it has a quorum. The renewal of a lease must follow
     * every commit of a claim, on whichever node that was made, and a move needs the latest step.
     * Such a read costs a log entry, which sites at rest without a lease do not need.
     */
    private Pairing stateToReport(Optional<SiteReport> theirs) throws IOException {
        Pairing site = store.pairing();
        boolean atRest =
                site.ticket().lease().isEmpty()
                        && isAtRest(site.step())
                        && theirs.map(SiteReport::state).stream()
                                .allMatch(peer ->
                                        peer.ticket().equals(site.ticket())
                                                && isAtRest(peer.progress().step()));
        return atRest && store.recent().equals(site) ? site : store.current();
    }

    private static boolean isAtRest(Step step) {
        return step == Step.ACTIVE || step == Step.STANDBY;
    }

    /**
     * Records a report from the other site. Any node may report the machines, because a new
     * coordinator is not yet known here.
     */
    private void learn(SiteReport theirs) throws IOException, InterruptedException {
        if (!theirs.identity().equals(store.pairing().link().identity())) {
            throw new IOException(
                    theirs.site().name()
                            + " has been linked anew; unlink this site, and link it again");
        }
        learn(theirs.state().ticket());
        store.commit(known -> known.withSites(known.link().local(), theirs.site()));
    }

    private void learn(Ticket ticket) throws IOException, InterruptedException {
        store.learn(ticket, lease(store.pairing().ticket()) == LeaseState.VALID, clock.wallMs());
    }

    private void receive(SiteReport theirs, long atMs) throws IOException, InterruptedException {
        learn(theirs);
        boolean advanced =
                report.filter(known -> known.value().state().equals(theirs.state())).isEmpty();
        if (report.filter(known -> known.atMs() > atMs).isEmpty()) {
            report = Optional.of(new Timed<>(theirs, atMs, clock));
        }
        if (advanced) {
            coordination.wake();
            copying.wake();
        }
    }

    /** Returns the other site's machines, in the order in which they are tried. */
    private List<Machine> peerMachines(Pairing site) {
        List<String> online = report.map(each -> each.value().online()).orElse(List.of());
        return site.link().peer().machines().stream()
                .sorted(
                        Comparator.comparingInt(each ->
                                online.contains(each.name())
                                        ? online.indexOf(each.name())
                                        : online.size()))
                .toList();
    }

    /** Sends one request to the other site, on a connection of its own. */
    public <Q, R> R callPeer(Operation<Q, R> operation, Q request) throws IOException {
        try (ForeignConnection connection = new ForeignConnection(environment, node.self())) {
            return connection.call(peerMachines(store.pairing()), operation, request);
        }
    }

    /** Passes a request of a verification on to the other site, through a lasting connection. */
    ContentRequest.Reply readAtPeer(ContentRequest request) throws IOException {
        synchronized (forDatabases) {
            return forDatabases.call(peerMachines(store.pairing()), Sites.READ, request);
        }
    }

    /** Returns the state of the other site's primary of a set. */
    ServerStatus statusAtPeer(String set) throws IOException {
        synchronized (forDatabases) {
            return forDatabases.call(peerMachines(store.pairing()), Sites.PRIMARY_STATUS, set);
        }
    }

    /** Returns the certificate of a database server at the other site. */
    MemberClient.Certificate certificateAtPeer(MemberClient.Server server) throws IOException {
        return callPeer(Sites.CERTIFICATE, server);
    }

    /** See {@link Sites#checkKey}. Only new connections show which key the others know. */
    void checkKey() throws IOException {
        Pairing site = store.pairing();
        if (site.link().local().machines().size() < 2) {
            throw CallFailedException.refused(
                    "no other machine of this site could report a new key to %s"
                            .formatted(site.link().peer().name()));
        }
        try {
            SiteReport _ = callPeer(Sites.REPORT, Operation.EMPTY);
            Optional<Arbitration> arbitration = site.configuration().arbitration();
            if (arbitration.isPresent()) {
                environment.connect(node.self(), arbitration.get().machine()).close();
            }
        } catch (IOException failed) {
            throw new IOException(
                    "the other site and the arbitrator must answer: " + failed.getMessage(),
                    failed);
        }
    }

    void keyChanged(String changed) {
        fingerprint = changed;
    }

    private void arbitrate() throws IOException, InterruptedException {
        Optional<Arbitration> wanted = store.pairing().configuration().arbitration();
        if (wanted.isEmpty()) {
            toArbitrator.close();
            return;
        }
        long sentAtMs = nowMs();
        Pairing site = store.current();
        Arbitrator.Message message =
                new Arbitrator.Message(
                        site.link().identity(), site.link().local(), Requests.toArbitrator(site));
        Arbiter.Answer given =
                toArbitrator.call(List.of(wanted.get().machine()), Arbitrator.ARBITRATE, message);
        if (given.renewed()) {
            renewed(site.ticket(), sentAtMs);
        }
        learn(given.ticket());
        answer = Optional.of(new Timed<>(given, sentAtMs, clock));
        coordination.wake();
    }

    /**
     * Ends this site's lease without the other site, which normally does that.
     *
     * @throws IOException if the arbitrator does not answer
     */
    public void endLease(Arbitration arbitration)
            throws IOException, InterruptedException, RefusedException {
        Pairing site = store.current();
        Arbitrator.Message message =
                new Arbitrator.Message(
                        site.link().identity(), site.link().local(), Requests.endLease(site));
        try (ForeignConnection connection = new ForeignConnection(environment, node.self())) {
            learn(
                    connection
                            .call(List.of(arbitration.machine()), Arbitrator.ARBITRATE, message)
                            .ticket());
        }
    }

    private void renewed(Ticket ticket, long requestedAtMs) {
        synchronized (leaseClock) {
            ticket.lease()
                    .ifPresent(lease ->
                            leaseClock.renewed(
                                    ticket.epoch(), requestedAtMs + lease.seconds() * 1000));
        }
    }

    /**
     * Returns the state of a ticket's lease, which is not valid before the {@link StartupCheck}.
     */
    LeaseState lease(Ticket ticket) {
        LeaseState state = renewal(ticket);
        return state == LeaseState.VALID && !gate.isConfirmedAndLeased()
                ? LeaseState.UNKNOWN
                : state;
    }

    private LeaseState renewal(Ticket ticket) {
        synchronized (leaseClock) {
            return leaseClock.state(ticket, nowMs());
        }
    }

    long remainingLeaseMs(long epoch) {
        synchronized (leaseClock) {
            return leaseClock.remainingMs(epoch, nowMs());
        }
    }

    /**
     * Keeps this site's machines up to date, and takes over the renewals of the other nodes if its
     * own fail.
     */
    private void askMembers() throws IOException, InterruptedException {
        adoptRenewals(store.commit(this::withOwnMachine));
    }

    private void adoptRenewals(Pairing site) {
        long epoch = site.ticket().epoch();
        long halfMs = site.ticket().lease().map(lease -> lease.seconds() * 1000 / 2).orElse(0L);
        if (remainingLeaseMs(epoch) >= halfMs) {
            return;
        }
        for (String other : online()) {
            if (site.step().holdsTicket()
                    && !other.equals(node.self())
                    && remainingLeaseMs(epoch) < halfMs) {
                long untilMs = nowMs() + remainingLeaseMsOn(other, epoch);
                synchronized (leaseClock) {
                    leaseClock.renewed(epoch, untilMs);
                }
            }
        }
    }

    private long remainingLeaseMsOn(String other, long epoch) {
        try {
            return services.transport().call(other, Sites.LEASE, epoch);
        } catch (IOException _) {
            return 0;
        }
    }

    private Pairing withOwnMachine(Pairing site) {
        List<Machine> machines = new ArrayList<>();
        for (var each : node.state().membership().members()) {
            if (each.name().equals(node.self())) {
                machines.add(new Machine(each.name(), each.addresses().getFirst(), fingerprint));
            } else {
                site.link().local().find(each.name()).ifPresent(machines::add);
            }
        }
        return site.withSites(new Site(site.name(), machines), site.link().peer());
    }

    /**
     * Stops the writes if the site may not write, or its lease has expired. The servers are killed
     * before anything is committed, because the store may be unavailable.
     */
    private void guard() throws IOException, InterruptedException {
        Pairing site = store.pairing();
        boolean expired = site.step().mayWrite() && renewal(site.ticket()) == LeaseState.EXPIRED;
        if (expired || !site.step().mayWrite()) {
            for (String name : site.configuration().names(Item.Kind.DATABASE)) {
                services.databases().killIfWritable(name);
            }
        }
        if (expired) {
            // A node that was cut off from its own cluster has missed the renewals of the others.
            adoptRenewals(store.current());
        }
        if (expired && lease(site.ticket()) == LeaseState.EXPIRED) {
            store.commit(known ->
                    known.ticket().equals(site.ticket())
                            ? Decisions.expired(known, clock.wallMs())
                            : known);
        }
        if (!startForgotten
                && (!site.step().mayWrite() || lease(site.ticket()) == LeaseState.VALID)) {
            gate.forgetStarts();
            startForgotten = true;
        }
    }

    private void measure() throws IOException {
        Pairing site = store.pairing();
        long startMs = nowMs();
        copies =
                new Timed<>(
                        !site.step().holdsTicket() && isCoordinator()
                                ? measureNow(site)
                                : List.of(),
                        startMs,
                        clock);
    }

    /** Asks the nodes of a standby site for the state of its copies. */
    public List<SiteCopy> measureNow(Pairing site) {
        LocalItems items = items(site);
        List<SiteCopy> all = new ArrayList<>();
        items.databases().values().forEach(each -> all.add(each.copy()));
        items.directories()
                .forEach((name, each) -> {
                    MirrorStatus status = each.status();
                    all.add(
                            new SiteCopy(
                                    Item.Kind.DIRECTORY.label(),
                                    name,
                                    status.lagMs(),
                                    String.join("; ", status.problems())));
                });
        items.texts().forEach(each -> all.add(texts.copy(each)));
        return all;
    }

    /** Returns the last measurements of a standby site's coordinator, as of now. */
    List<SiteCopy> ownCopies() {
        return SiteStatuses.aged(copies.value(), copies.ageMs());
    }

    /** See {@link Situation#complete}. */
    boolean isComplete(Pairing site) {
        List<SiteCopy> data = ownCopies().stream().filter(SiteStatuses::isData).toList();
        long wanted = site.configuration().items().stream().filter(Item::isData).count();
        return data.size() == wanted
                && data.stream().allMatch(each -> each.lagMs() >= 0)
                && report.filter(each -> differences(site, each.value()).isEmpty()).isPresent();
    }

    /** Describes what one site has and the other lacks, so that a move would break the service. */
    public List<String> differences(Pairing site, SiteReport theirs) {
        List<Item> own = site.configuration().items();
        List<String> found = new ArrayList<>();
        SiteStatuses.missingItems(own, theirs.items())
                .forEach(each -> found.add(SiteStatuses.notAdded(each, site.peerName())));
        SiteStatuses.missingItems(theirs.items(), own)
                .forEach(each -> found.add(SiteStatuses.notAdded(each, site.name())));
        boolean ownApplication = !items(site).application().enabled().isEmpty();
        boolean theirApplication = theirs.readiness().hasApplication();
        if (ownApplication != theirApplication && ownApplication == site.step().holdsTicket()) {
            found.add(
                    "%s has added no resource that is enabled, so it would serve nothing"
                            .formatted(ownApplication ? site.peerName() : site.name()));
        }
        return found;
    }

    private void copy() throws IOException, InterruptedException {
        Pairing site = store.pairing();
        SiteReport peer = recentReport().orElse(null);
        if (peer == null || !isCoordinator()) {
            return;
        }
        if (peer.state().progress().step().holdsTicket() && !site.step().holdsTicket()) {
            texts.update(items(site), peer, item -> callPeer(Sites.TEXT, item));
        }
        services.platform().coordinate(site, peer);
    }

    /** Returns the other site's last report, unless it is old. */
    public Optional<SiteReport> recentReport() {
        return report.filter(each -> each.ageMs() < RECENT_MS).map(Timed::value);
    }

    Optional<Timed<SiteReport>> lastReport() {
        return report;
    }

    /** See {@link Situation#silentMs}. */
    public long silentMs() {
        return report.map(Timed::ageMs).orElse(nowMs() - startedAtMs);
    }

    /** Returns the arbitrator's last answer, if it is recent and was requested after a time. */
    Optional<Arbiter.Answer> answerSince(long sinceMs) {
        return answer.filter(each -> each.ageMs() < RECENT_MS && each.atMs() >= sinceMs)
                .map(Timed::value);
    }

    /**
     * Returns why the step does not advance, and why the other site or the arbitrator is not heard.
     */
    List<String> problems(Pairing site) {
        List<String> problems = new ArrayList<>(List.of(coordination.problem(), copying.problem()));
        if (recentReport().isEmpty() && !exchange.problem().isEmpty()) {
            problems.add("%s does not answer: %s".formatted(site.peerName(), exchange.problem()));
        }
        if (!arbitration.problem().isEmpty()) {
            problems.add("the arbitrator does not answer: " + arbitration.problem());
        }
        long neededMs =
                SafetySettings.of(node.state().cib()).settings().daemonTimeoutMs()
                        + LeaseClock.FIRST_RENEWAL_MS;
        if (site.ticket()
                .lease()
                .filter(lease -> lease.marginSeconds() * 1000 < neededMs)
                .isPresent()) {
            problems.add(
                    "daemon-timeout exceeds the lease's margin; remove the arbitrator, and add it again");
        }
        problems.removeIf(String::isEmpty);
        return problems;
    }

    /**
     * Returns whether a site that starts may run its resources: it knows that it still has the
     * ticket and its directories are writable again, or else they are passive.
     */
    boolean isSettled() throws IOException {
        Pairing site = store.pairing();
        if (!site.step().mayWrite()) {
            LocalItems items = items(site);
            return !items.application().isGranted()
                    && items.databases().values().stream()
                            .allMatch(each -> each.store().set().isPassive());
        }
        boolean settled = lease(site.ticket()) == LeaseState.VALID;
        for (SiteMirror each : items(site).directories().values()) {
            settled = settled && !each.isBecomingWritable();
        }
        return settled;
    }
}
