package io.aplomb.platform.site;

import io.aplomb.base.RefusedException;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.Element;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.apply.DrillApplications;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.node.ReleaseTransfer;
import io.aplomb.platform.plan.AppliedFile;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteCapacity;
import io.aplomb.platform.plan.SiteVersion;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.node.SitePlatform;
import io.aplomb.sites.node.SiteReport;
import io.aplomb.sites.node.SiteStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SitePlatform} of a cluster to which a platform file may have been applied.
 * Thread-safe.
 */
final class LinkedPlatform implements SitePlatform {
    /** The standby site's request for what the active site has applied. */
    static final Operation<Operation.Empty, AppliedFile> APPLIED =
            new Operation<>("site-link.applied-file", Operation.Empty.class, AppliedFile.class);

    /**
     * The beginning of the names of the secrets in which the balancers share their automatic
     * certificates.
     */
    private static final String CERTIFICATE_PREFIX = "acme.";

    private static final Duration CHECK_LIMIT = Duration.ofSeconds(3);

    private final Supplier<Optional<SiteContext>> contexts;
    private final SiteValkey valkey = new SiteValkey();
    private volatile @Nullable Described described;
    private volatile long preparedEpoch = -1;

    /** The report of one state. An idle cluster keeps its state for many reports. */
    private record Described(ClusterState state, Report report) {}

    LinkedPlatform(Supplier<Optional<SiteContext>> contexts) {
        this.contexts = contexts;
    }

    private Optional<SiteContext> applied() {
        return contexts.get().filter(context -> PlatformService.isApplied(context.node().state()));
    }

    @Override
    public Optional<Report> report() {
        // A new recovery site has no platform yet, but follows the active one.
        SiteContext context = contexts.get().orElse(null);
        if (context == null) {
            return Optional.empty();
        }
        ClusterState state = context.node().state();
        Described known = described;
        if (known == null || !known.state().equals(state)) {
            known = new Described(state, describe(context, state));
            described = known;
        }
        return Optional.of(known.report());
    }

    private static Report describe(SiteContext context, ClusterState state) {
        List<String> obstacles = new ArrayList<>(SiteCapacity.obstacles(state.cib(), state::isUp));
        SiteValkey.sets(context.node()).stream()
                .filter(set -> !(set.phase() instanceof Phase.Serving))
                .forEach(set -> obstacles.add(set.name() + " has no primary"));
        try {
            SiteVersion version = context.version();
            boolean releasing =
                    !version.applied().bundle().isEmpty()
                            && !PlatformService.history(state).describes(state.cib());
            return new Report(
                    version.applied().version(),
                    releasing || PlatformService.read(state, RunValue.RESTORE).isUnfinished(),
                    version.wanted(),
                    version.changedMs(),
                    version.failure(),
                    obstacles);
        } catch (IOException damaged) {
            return new Report("", false, "", 0, String.valueOf(damaged.getMessage()), obstacles);
        }
    }

    @Override
    public void coordinate(Pairing site, SiteReport peer) throws IOException, InterruptedException {
        SiteContext context = contexts.get().orElse(null);
        if (context == null || peer.state().ticket().epoch() != site.ticket().epoch()) {
            return;
        }
        if (site.step() == Step.STANDBY) {
            SiteVersion own = context.version();
            Report active =
                    peer.readiness()
                            .platform()
                            .filter(report -> !report.version().isEmpty())
                            .orElse(null);
            if (active != null && !own.wanting(active.version(), active.changedMs()).equals(own)) {
                context.local()
                        .update(
                                RunValue.SITE_VERSION,
                                known -> known.wanting(active.version(), active.changedMs()));
            }
            if (applied().isPresent()) {
                valkey.follow(context, site, peer);
            }
        }
        nameOwnersSecret(context);
        if (!context.version().wanted().isEmpty()) {
            shareCertificates(context, site, peer);
        }
    }

    /**
     * Gives the copy of the database the name of the secret with its owner's password. The sites do
     * not exchange that option, and {@code db shell} and {@code secret rotate} need it.
     */
    private static void nameOwnersSecret(SiteContext context)
            throws IOException, InterruptedException {
        ClusterState state = context.node().state();
        Optional<String> secret = PlatformService.journal(state).databaseSecret();
        SetStore store = new SetStore(context.node(), Database.SET);
        if (secret.isPresent()
                && SetStore.names(state).contains(Database.SET)
                && store.set().settings().text(Option.PASSWORD_SECRET).isEmpty()) {
            try {
                store.commit(new Change.SetOption(Option.PASSWORD_SECRET, secret.get()));
            } catch (RefusedException refused) {
                throw new IOException(refused.getMessage(), refused);
            }
        }
    }

    /** The standby site could order no certificate, because the names lead to the active one. */
    private static void shareCertificates(SiteContext context, Pairing site, SiteReport peer)
            throws IOException, InterruptedException {
        Stream<Item> items =
                site.step().holdsTicket()
                        ? context.node().state().secrets().keySet().stream()
                                .map(name -> new Item(Item.Kind.SECRET, name))
                        : peer.items().stream();
        for (Item item :
                items.filter(each ->
                                each.kind() == Item.Kind.SECRET
                                        && each.name().startsWith(CERTIFICATE_PREFIX))
                        .toList()) {
            new SiteStore(context.node())
                    .commit(known -> known.with(known.configuration().with(item)));
        }
    }

    @Override
    public void standBy() throws IOException, InterruptedException {
        for (SiteContext context : applied().stream().toList()) {
            SiteValkey.markObsolete(context);
        }
    }

    @Override
    public void prepareStart(Pairing site) throws IOException, InterruptedException {
        for (SiteContext context : applied().stream().toList()) {
            valkey.prepareStart(context, site);
        }
    }

    /** The secrets and the database are copied separately, so only one may have a new password. */
    @Override
    public void prepareTakeover(long epoch) throws IOException, InterruptedException {
        SiteContext context = applied().orElse(null);
        if (context != null
                && preparedEpoch != epoch
                && SetStore.names(context.node().state()).contains(Database.SET)) {
            try {
                context.cluster().databases().resetPasswords(Database.SET);
            } catch (CommandFailure failed) {
                throw new IOException(
                        "cannot give the databases the passwords of their secrets: "
                                + failed.reason(),
                        failed);
            }
            preparedEpoch = epoch;
        }
    }

    @Override
    public boolean hasCopied(long attempt) {
        SiteContext context = applied().orElse(null);
        return context == null
                || SiteValkey.sets(context.node()).isEmpty()
                || new SiteStore(context.node())
                        .find()
                        .filter(site -> valkey.hasCopied(site, attempt))
                        .isPresent();
    }

    /**
     * One healthy instance of each application is enough, and no client waits for a worker or a
     * job.
     */
    @Override
    public List<String> unserved(List<String> stopped) {
        SiteContext context = applied().orElse(null);
        if (context == null) {
            return SitePlatform.super.unserved(stopped);
        }
        ClusterState state = context.node().state();
        Element cib = state.cib();
        List<String> others = new ArrayList<>(stopped);
        Background.all(cib).forEach(resource -> others.remove(resource.id()));
        Map<String, List<Callable<Boolean>>> checks = new TreeMap<>();
        for (Instance instance : Instance.all(cib)) {
            others.remove(instance.id());
            if (!instance.isFileServer() && !Definition.isHeld(cib, instance.id())) {
                List<Callable<Boolean>> own =
                        checks.computeIfAbsent(instance.application(), _ -> new ArrayList<>());
                Stream.ofNullable(state.routes().resources().get(instance.id()))
                        .flatMap(entry -> entry.instances().stream())
                        .forEach(route ->
                                own.add(() ->
                                        new MachineClient(context.daemon().pooled(), route.node())
                                                .check(instance)
                                                .isEmpty()));
            }
        }
        List<String> found = new ArrayList<>(SitePlatform.super.unserved(others));
        checks.forEach((application, calls) -> {
            if (!ParallelCalls.invokeAll(calls, CHECK_LIMIT).contains(Optional.of(true))) {
                found.add(application + " has no healthy instance");
            }
        });
        DrillApplications.running(cib)
                .forEach(application ->
                        found.add("the drill of %s has not ended".formatted(application)));
        return found;
    }

    @Override
    public void addPeerHandlers(Operations operations) {
        contexts.get()
                .ifPresent(context -> operations.on(APPLIED, _ -> context.version().applied()));
    }

    @Override
    public boolean mayOpen(Call stream) {
        return applied().isPresent()
                && (stream.is(ReleaseTransfer.SEND) || stream.is(SiteValkey.SEND));
    }

    @Override
    public List<String> addDrillResources(Map<String, String> servers, String outgoing)
            throws IOException, InterruptedException {
        SiteContext context = applied().orElse(null);
        return context == null
                ? List.of()
                : new DrillApplications(context.cluster())
                        .add(Optional.ofNullable(servers.get(Database.SET)), outgoing);
    }

    @Override
    public Checks checkDrill() throws IOException, InterruptedException {
        SiteContext context = applied().orElse(null);
        return context == null
                ? SitePlatform.super.checkDrill()
                : new DrillApplications(context.cluster()).check();
    }

    @Override
    public void removeDrillResources() throws IOException {
        SiteContext context = applied().orElse(null);
        if (context != null) {
            new DrillApplications(context.cluster()).remove();
        }
    }
}
