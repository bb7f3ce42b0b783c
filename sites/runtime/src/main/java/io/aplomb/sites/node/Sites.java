package io.aplomb.sites.node;

import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.join.ForeignMachines;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostReply;
import io.aplomb.cluster.join.HostRequest;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.admin.SwitchoverCheck;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.ServerStatus;
import io.aplomb.databases.verify.ContentRequest;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.ticket.Requests;
import io.aplomb.storage.mirror.node.SiteMirror;
import io.aplomb.storage.rsync.RsyncServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine's part in a pair of sites: its node's member, and the services for its own cluster,
 * for the other site, and for sites of which it is the arbitrator. Thread-safe.
 */
public final class Sites implements ForeignMachines, AutoCloseable {

    /** The request of a cluster to become the recovery site of this one. It needs a token. */
    public static final Operation<Site, Link> LINK =
            new Operation<>("site-link.link", Site.class, Link.class);

    /**
     * The other site's request for the ticket. The argument says whether the move must be lossless.
     */
    public static final Operation<Boolean, Long> HAND_OVER =
            new Operation<>("site-link.hand-over", Boolean.class, Long.class);

    /** The other site's request for the text of a file or a secret. */
    public static final Operation<Item, String> TEXT =
            new Operation<>("site-link.text", Item.class, String.class);

    /** The other site's request for a {@link SiteReport}. */
    public static final Operation<Empty, SiteReport> REPORT =
            new Operation<>("site-link.report", Empty.class, SiteReport.class);

    /** The other site's request to {@link #catchUp}. */
    public static final Operation<Empty, Boolean> CATCH_UP =
            new Operation<>("site-link.catch-up", Empty.class, Boolean.class);

    /** The other site's request for the {@link #switchoverWarnings}. */
    public static final Operation<Empty, Warnings> WARNINGS =
            new Operation<>("site-link.switchover-warnings", Empty.class, Warnings.class);

    /** The other site's request for the {@link #switchoverObjections}. */
    public static final Operation<Empty, Warnings> OBJECTIONS =
            new Operation<>("site-link.switchover-objections", Empty.class, Warnings.class);

    /** The other site's request for the {@link #outages}. */
    public static final Operation<Empty, Warnings> OUTAGES =
            new Operation<>("site-link.outages", Empty.class, Warnings.class);

    /** The standby site's request to read the primary of a shared database, for a verification. */
    static final Operation<ContentRequest, ContentRequest.Reply> READ =
            new Operation<>(
                    "site-link.read-database", ContentRequest.class, ContentRequest.Reply.class);

    /** The standby site's request for the state of a primary, with which it measures its lag. */
    static final Operation<String, ServerStatus> PRIMARY_STATUS =
            new Operation<>("site-link.primary-status", String.class, ServerStatus.class);

    /** The standby site's request for the certificate that its replicas must require. */
    static final Operation<MemberClient.Server, MemberClient.Certificate> CERTIFICATE =
            new Operation<>(
                    "site-link.database-certificate",
                    MemberClient.Server.class,
                    MemberClient.Certificate.class);

    static final Operation<SiteReport, SiteReport> EXCHANGE =
            new Operation<>("site-link.exchange", SiteReport.class, SiteReport.class);
    static final Operation<Long, Long> LEASE =
            new Operation<>("sites.lease", Long.class, Long.class);
    static final Operation<Empty, Boolean> CONFIRMED =
            new Operation<>("sites.confirmed", Empty.class, Boolean.class);

    private static final Operation<Empty, SiteStatus> STATUS =
            new Operation<>("sites.status", Empty.class, SiteStatus.class);
    private static final Operation<Empty, String> FINGERPRINT =
            new Operation<>("sites.fingerprint", Empty.class, String.class);

    private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(Sites.class);

    private final Path state;
    private final Environment environment;
    private final Arbitrator arbitrator;
    private volatile @Nullable Attachment attachment;
    private volatile @Nullable SiteMember member;

    private record Attachment(ClusterNode node, Services services, FormerSite former) {}

    /**
     * Creates the object for a state directory, and reads the pairs for which the machine
     * arbitrates.
     */
    public Sites(Path state) throws IOException {
        this(state, new SystemEnvironment(state));
    }

    Sites(Path state, Environment environment) throws IOException {
        this.environment = environment;
        this.state = state;
        this.arbitrator = new Arbitrator(state, environment.clock());
    }

    /** Returns the resource agent that checks the ticket at startup. */
    public ResourceAgent agent() {
        return new SiteAgent(this);
    }

    /** Follows a node that has just started, in place of any earlier one. */
    public void attach(ClusterNode node, Services services) {
        close();
        Attachment own = new Attachment(node, services, new FormerSite(node, state));
        attachment = own;
        node.subscribeState(now -> changed(own, now));
    }

    private synchronized void changed(Attachment source, ClusterState now) {
        if (!source.equals(attachment)) {
            return;
        }
        source.former().changed();
        boolean takesPart =
                now.membership()
                        .find(source.node().self())
                        .filter(each -> each.runsResources())
                        .isPresent();
        Optional<Pairing> site = SiteStore.decode(now).filter(_ -> takesPart);
        try {
            SiteMember running = member;
            if (site.isEmpty()) {
                stopMember();
            } else if (running == null) {
                running = new SiteMember(source.node(), source.services(), environment, site.get());
                member = running;
                running.start();
            } else {
                running.changed(site.get());
            }
        } catch (IOException failed) {
            LOG.error("cannot take part in the site: {}", failed.getMessage());
        }
    }

    private Attachment attachment() throws IOException {
        Attachment known = attachment;
        if (known == null) {
            throw CallFailedException.unavailable("the cluster is not running on this node");
        }
        return known;
    }

    /** Returns the parts of the daemon that a site uses. */
    public Services services() throws IOException {
        return attachment().services();
    }

    /** Returns this node's member. */
    public SiteMember member() throws IOException {
        SiteMember running = member;
        if (running == null) {
            new SiteStore(attachment().node()).pairing();
            throw new IOException(
                    "this node is a witness, or has not reached its cluster; use another");
        }
        return running;
    }

    private Optional<Pairing> pairing() {
        return Optional.ofNullable(attachment).flatMap(known -> new SiteStore(known.node()).find());
    }

    /** See {@link SiteMember#isSettled}. */
    boolean isSettled() throws IOException {
        Attachment known = attachment;
        SiteMember running = member;
        return known != null && (pairing().isEmpty() || (running != null && running.isSettled()));
    }

    /** Returns the status of the site if this node is its coordinator. */
    public Optional<SiteStatus> ownStatus() {
        return Optional.ofNullable(member)
                .filter(SiteMember::isCoordinator)
                .flatMap(running -> pairing().map(site -> SiteStatuses.of(site, running)));
    }

    /** Returns the problems with a site that has been unlinked. It does not block. */
    public List<String> formerSiteProblems() {
        return Optional.ofNullable(attachment)
                .map(known -> known.former().problems())
                .orElse(List.of());
    }

    /** Asks the site's coordinator for its status. */
    public SiteStatus status() throws IOException {
        String coordinator =
                member().online().stream().findFirst().orElse(attachment().node().self());
        return services().transport().call(coordinator, STATUS, Operation.EMPTY);
    }

    /** Returns this cluster as a site. Every member that can run resources must answer. */
    public Site localSite() throws IOException {
        Membership membership = attachment().node().state().membership();
        List<Machine> machines = new ArrayList<>();
        for (var each : membership.members()) {
            if (each.runsResources()) {
                String fingerprint =
                        services().transport().call(each.name(), FINGERPRINT, Operation.EMPTY);
                machines.add(new Machine(each.name(), each.addresses().getFirst(), fingerprint));
            }
        }
        return new Site(membership.cluster(), machines);
    }

    /**
     * Fails unless the other site and the arbitrator know this machine's key, and could learn of a
     * new one.
     */
    public void checkKey() throws IOException {
        if (arbitrator.hasPairs()) {
            throw CallFailedException.refused(
                    "it is the arbitrator of two sites, which could not learn of a new key");
        }
        SiteMember running = member;
        if (running != null) {
            running.checkKey();
        }
    }

    /** Notes that this machine has a new key, which the reports then pass on. */
    public void keyChanged(String fingerprint) {
        SiteMember running = member;
        if (running != null) {
            running.keyChanged(fingerprint);
        }
    }

    /** Adds the handlers of the requests that the machines of this cluster send. */
    public void addHandlers(Operations operations) {
        operations
                .on(FINGERPRINT, _ -> environment.fingerprint())
                .on(MemberClient.READ_AT_OTHER_SITE, request -> member().readAtPeer(request))
                .on(MemberClient.STATUS_AT_OTHER_SITE, set -> member().statusAtPeer(set))
                .on(
                        MemberClient.CERTIFICATE_AT_OTHER_SITE,
                        server -> member().certificateAtPeer(server))
                .on(LEASE, epoch -> member().remainingLeaseMs(epoch))
                .on(CONFIRMED, _ -> new SiteGate(attachment().node(), state).isConfirmedAndLeased())
                .on(
                        STATUS,
                        _ ->
                                SiteStatuses.of(
                                        new SiteStore(attachment().node()).pairing(), member()));
    }

    @Override
    public boolean knows(String fingerprint) {
        return isPeer(fingerprint) || arbitrator.knows(fingerprint);
    }

    private boolean isPeer(String fingerprint) {
        return pairing().filter(site -> site.link().peer().has(fingerprint)).isPresent();
    }

    @Override
    public boolean mayOpen(String fingerprint, Call stream) {
        try {
            return isPeer(fingerprint)
                    && (services().platform().mayOpen(stream)
                            || isShared(stream.request(RsyncServer.RUN).mirror()));
        } catch (IOException invalid) {
            return false;
        }
    }

    private boolean isShared(String directory) {
        return pairing().stream()
                .flatMap(site -> site.configuration().names(Item.Kind.DIRECTORY).stream())
                .anyMatch(name -> name.equals(directory));
    }

    @Override
    public String handle(String fingerprint, boolean provedToken, Call request) throws IOException {
        if (!isAllowed(fingerprint, provedToken, request)) {
            throw CallFailedException.refused(
                    "it does not know this machine as part of its other site");
        }
        Operations operations = new Operations();
        Optional.ofNullable(attachment)
                .ifPresent(known -> known.services().platform().addPeerHandlers(operations));
        return operations
                .on(LINK, this::link)
                .onVoid(Arbitrator.ENROL, arbitrator::enrol)
                .on(Arbitrator.ARBITRATE, message -> arbitrator.arbitrate(fingerprint, message))
                .on(EXCHANGE, theirs -> member().answer(theirs))
                .on(
                        REPORT,
                        _ ->
                                member().ownReport(
                                                new SiteStore(attachment().node()).current(),
                                                false))
                .on(HAND_OVER, this::handOver)
                .on(CATCH_UP, _ -> catchUp())
                .on(WARNINGS, _ -> switchoverWarnings())
                .on(OBJECTIONS, _ -> switchoverObjections())
                .on(OUTAGES, _ -> outages())
                .on(TEXT, this::text)
                .on(READ, this::read)
                .on(PRIMARY_STATUS, this::primaryStatus)
                .on(CERTIFICATE, this::certificate)
                .handle(request);
    }

    /** Authorizes a request. The arbitrator itself checks who asks it for an arbitration. */
    private boolean isAllowed(String fingerprint, boolean provedToken, Call request) {
        if (request.is(LINK) || request.is(Arbitrator.ENROL)) {
            return provedToken;
        }
        return request.is(Arbitrator.ARBITRATE) || isPeer(fingerprint);
    }

    /** The warnings for the caller of a move, as sentences. */
    public record Warnings(List<String> sentences) {}

    /** Returns why this site does not serve, according to its status; nothing if it serves. */
    public Warnings outages() throws IOException {
        PlatformVerdict verdict = services().verdicts().current();
        return new Warnings(
                switch (verdict.state()) {
                    case SERVING -> List.of();
                    case DOWN -> List.of(verdict.problems().getFirst().withCommand());
                    case STANDBY, UNKNOWN -> List.of("its state is " + verdict.state());
                });
    }

    /** Returns what the databases of this site would lose if it handed over. It changes nothing. */
    public Warnings switchoverWarnings() throws IOException {
        List<String> sentences = new ArrayList<>();
        LocalItems items = member().items(new SiteStore(attachment().node()).pairing());
        for (SiteDatabase database : items.databases().values()) {
            ReplicaSet set = database.store().set();
            new SwitchoverCheck(database.servers(), set)
                    .warnings(DatabaseAdmin.DRAIN.toMillis(), true)
                    .forEach(each -> sentences.add(set.name() + ": " + each));
        }
        return new Warnings(sentences);
    }

    /** Returns the lines of a refusal if a handover would empty tables. It changes nothing. */
    public Warnings switchoverObjections() throws IOException {
        LocalItems items = member().items(new SiteStore(attachment().node()).pairing());
        return new Warnings(
                items.databases().values().stream()
                        .map(each -> new SwitchoverCheck(each.servers(), each.store().set()))
                        .flatMap(check -> check.objection().stream())
                        .toList());
    }

    /**
     * Prepares a standby site's directories for a switchover, and returns whether they are ready.
     */
    public boolean catchUp() throws IOException {
        boolean ready = true;
        for (SiteMirror each :
                member().items(new SiteStore(attachment().node()).pairing())
                        .directories()
                        .values()) {
            ready &= each.catchUp();
        }
        return ready;
    }

    /**
     * Begins to give the ticket to the other site, unless that has begun, and returns the attempt.
     */
    public long handOver(boolean lossless) throws IOException, InterruptedException {
        ClusterNode node = attachment().node();
        return new SiteStore(node)
                .commit(known -> {
                    if (lossless && known.step().runsApplication()) {
                        requireSecretsRolledOut(node, known.name());
                    }
                    return Requests.handOver(known, lossless, environment.clock().wallMs());
                })
                .progress()
                .attempt();
    }

    /** The other site has only the new values, with which all its instances would start at once. */
    private static void requireSecretsRolledOut(ClusterNode node, String site)
            throws RefusedException {
        Set<String> applications =
                FormerSecrets.byApplication(node.state().configuration()).keySet();
        if (!applications.isEmpty()) {
            throw new RefusedException(
                    "the new value of a secret has not reached %s; first run at %s: aplomb apply"
                            .formatted(String.join(", ", applications), site));
        }
    }

    private ContentRequest.Reply read(ContentRequest request) throws IOException {
        SiteDatabase database = serving(request.set());
        return database.servers().read(database.store().set().primary(), request);
    }

    private ServerStatus primaryStatus(String set) throws IOException {
        SiteDatabase database = serving(set);
        return database.servers().status(database.store().set().primary(), set);
    }

    /** A set that has ended its writes answers too, because its log is still to be fetched. */
    private MemberClient.Certificate certificate(MemberClient.Server server) throws IOException {
        SiteDatabase database =
                member().items(new SiteStore(attachment().node()).pairing())
                        .databases()
                        .get(server.set());
        if (database == null) {
            throw new IOException("%s has no primary there".formatted(server.set()));
        }
        return new MemberClient.Certificate(
                database.servers().certificate(server.node(), server.set()));
    }

    private SiteDatabase serving(String set) throws IOException {
        SiteDatabase database =
                member().items(new SiteStore(attachment().node()).pairing()).databases().get(set);
        if (database == null || !database.isServing()) {
            throw new IOException("%s has no primary there".formatted(set));
        }
        return database;
    }

    private String text(Item item) throws IOException {
        LocalItems items = member().items(new SiteStore(attachment().node()).pairing());
        if (!items.isShared(item)) {
            throw new IOException("%s has not been added there".formatted(item.description()));
        }
        return items.text(items.inUse(item));
    }

    /**
     * Links this site to a recovery site, and returns the link. A repeated request gets the same
     * answer, in case the first one was lost.
     */
    private Link link(Site recovery) throws IOException, InterruptedException {
        Site local = localSite();
        if (local.name().equals(recovery.name())) {
            throw new IOException("both clusters are named '%s'".formatted(local.name()));
        }
        for (Machine each : recovery.machines()) {
            if (attachment().node().state().membership().find(each.name()).isPresent()) {
                throw new IOException(
                        "both clusters have a node named '%s'".formatted(each.name()));
            }
        }
        SiteStore store = new SiteStore(attachment().node());
        if (store.find()
                .filter(known ->
                        known.link().peer().equals(recovery)
                                && known.ticket().epoch() == 1
                                && known.link().main())
                .isEmpty()) {
            store.create(
                    Pairing.create(
                            new Link(UUID.randomUUID().toString(), true, local, recovery),
                            environment.clock().wallMs()));
        }
        return store.pairing().link();
    }

    /** Returns streams that also reach the machines of the other site. */
    public MachineStreams streams(MachineStreams local) {
        return (name, request) -> {
            Optional<Machine> foreign = pairing().flatMap(site -> site.link().peer().find(name));
            boolean isMember = attachment().node().state().membership().find(name).isPresent();
            return foreign.isPresent() && !isMember
                    ? open(foreign.get(), request)
                    : local.open(name, request);
        };
    }

    private Socket open(Machine machine, Call request) throws IOException {
        HostChannel channel =
                new SystemEnvironment(state).open(attachment().node().self(), machine);
        try {
            if (channel.call(new HostRequest.Stream(request), STREAM_TIMEOUT)
                    instanceof HostReply.Done) {
                return channel.socket();
            }
            throw new IOException("its site does not share that with this one");
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    private void stopMember() throws IOException {
        SiteMember running = member;
        member = null;
        if (running != null) {
            running.stop();
        }
    }

    /** Ends the member's threads. The arbitrator goes on. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(attachment).ifPresent(known -> known.former().stop());
        attachment = null;
        try {
            stopMember();
        } catch (IOException failed) {
            LOG.debug("cannot close a connection: {}", failed.getMessage());
        }
    }
}
