package io.aplomb.platform.site;

import io.aplomb.base.ValueSyntax;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.databases.admin.DrillServer;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DrillApplications;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.apply.SiteBackups;
import io.aplomb.platform.apply.StandbyUpdate;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.node.ReleaseTransfer;
import io.aplomb.platform.plan.AppliedFile;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteVersion;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.node.SitePlatform;
import io.aplomb.sites.node.SiteReport;
import io.aplomb.sites.node.SiteStore;
import io.aplomb.sites.node.Sites;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.node.CatalogStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that keeps two sites one platform. At the standby site, one node applies what the
 * active site has applied, and runs the scheduled drills. At either site, it gives the backups the
 * role of the site. Thread-safe.
 */
public final class SitePlatformService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(SitePlatformService.class);
    private static final long INTERVAL_MS = 1_000;
    private static final long DRILL_CHECK_MS = 5_000;

    /**
     * An attempt holds the lock, so after a failed one the commands get this time, or four times
     * its duration.
     */
    private static final long MIN_RETRY_MS = 60_000;

    private static final int RETRY_FACTOR = 4;

    private final Loop loop =
            new Loop(
                            "site-platform",
                            this::round,
                            () -> site().isPresent() ? INTERVAL_MS : Loop.UNTIL_WOKEN)
                    .expectingOutages();

    /** A drill can take hours, and must delay neither an update nor a takeover. */
    private final Loop drillLoop =
            new Loop(
                            "site-drill",
                            this::drillRound,
                            () -> site().isPresent() ? DRILL_CHECK_MS : Loop.UNTIL_WOKEN)
                    .retryingAfter(Duration.ofMillis(DRILL_CHECK_MS))
                    .expectingOutages();

    private final Retry updates = new Retry();
    private final Retry backups = new Retry();
    private final Retry drills = new Retry();
    private volatile @Nullable Sites sites;
    private volatile @Nullable SiteContext context;
    private volatile String backupFailure = "";

    // The following fields belong to the loop.
    private @Nullable ClusterState examined;
    private Optional<String> destination = Optional.empty();

    /**
     * The pause after an attempt, which ends when there is a new reason for one. Not thread-safe.
     */
    private static final class Retry {
        private long reason = -1;
        private long notBeforeMs;

        boolean isDue(long current) {
            return current != reason || SystemClock.nowMs() >= notBeforeMs;
        }

        void pause(long current, long startMs) {
            long nowMs = SystemClock.nowMs();
            reason = current;
            notBeforeMs = nowMs + Math.max(MIN_RETRY_MS, RETRY_FACTOR * (nowMs - startMs));
        }
    }

    @Override
    public Optional<SitePlatform> sitePlatform(Sites given) {
        sites = given;
        return Optional.of(new LinkedPlatform(() -> Optional.ofNullable(context)));
    }

    @Override
    public Map<String, MachineStreams.Service> streams() {
        return Map.of(
                SiteValkey.SEND.name(),
                (request, socket) ->
                        SiteValkey.send(
                                Objects.requireNonNull(context),
                                request.request(SiteValkey.SEND),
                                socket));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        context = new SiteContext(node, daemon, Objects.requireNonNull(sites));
        var _ =
                node.subscribeState(state -> {
                    if (SiteStore.decode(state).isPresent()) {
                        loop.start();
                        loop.resume();
                        drillLoop.start();
                        drillLoop.resume();
                    }
                });
    }

    private Optional<Pairing> site() {
        return Optional.ofNullable(context).flatMap(known -> new SiteStore(known.node()).find());
    }

    private void round() throws IOException, InterruptedException {
        SiteContext here = Objects.requireNonNull(context);
        Pairing site = site().orElse(null);
        if (site == null) {
            SiteValkey.forget(here);
        }
        if (site == null || !here.node().view().hasQuorum() || !isResponsible(here)) {
            backupFailure = "";
            return;
        }
        if (site.step() == Step.STANDBY) {
            backupFailure = "";
            leaveBackups(here);
            // The active site's applications have the present values.
            new SecretStore(here.node(), here.daemon().state()).setFormerValuesAside("site");
            update(here);

            return;
        }
        if (!DrillApplications.running(here.node().state().cib()).isEmpty()) {
            new DrillApplications(here.cluster()).remove();
        }
        if (site.step() == Step.ACTIVE) {
            resumeBackups(here, site);
        }
    }

    /**
     * A node with applications is preferred, because only such a node can unpack their releases.
     */
    private static boolean isResponsible(SiteContext here) throws IOException {
        List<String> online = here.sites().member().online();
        if (online.size() == 1) {
            return online.contains(here.node().self());
        }
        Set<String> preferred =
                Instance.all(here.node().state().cib()).stream()
                        .flatMap(instance -> instance.definition().machines().stream())
                        .collect(Collectors.toSet());
        return online.stream()
                .min(Comparator.comparing(name -> !preferred.contains(name)))
                .equals(Optional.of(here.node().self()));
    }

    private void update(SiteContext here) throws IOException, InterruptedException {
        SiteVersion version = here.version();
        SiteReport active = here.sites().member().recentReport().orElse(null);
        if (!version.isBehind() || active == null || !updates.isDue(version.changedMs())) {
            return;
        }
        AppliedFile file = here.sites().member().callPeer(LinkedPlatform.APPLIED, Operation.EMPTY);
        if (!file.version().equals(version.wanted())) {
            return;
        }
        Cluster cluster = here.cluster(file.author());
        try (RunLock _ = cluster.lock("daemon (following %s)".formatted(active.site().name()))) {
            long startMs = SystemClock.nowMs();
            try {
                new StandbyUpdate(cluster, artifact -> fetch(here, active, artifact)).run(file);
            } catch (IOException failed) {
                LOG.warn(
                        "cannot apply the file of {}: {}",
                        active.site().name(),
                        failed.getMessage());
                updates.pause(version.changedMs(), startMs);
                here.local()
                        .update(
                                RunValue.SITE_VERSION,
                                known -> known.failed(version.changedMs(), oneLine(failed)));
            }
        }
    }

    private static String oneLine(IOException failed) {
        return String.valueOf(failed.getMessage())
                .lines()
                .limit(3)
                .map(String::strip)
                .collect(Collectors.joining("; "))
                .replace(":; ", ": ");
    }

    private static void fetch(SiteContext here, SiteReport active, Artifact artifact)
            throws IOException {
        IOException problem = new IOException("no machine is online there");
        for (String machine : active.online()) {
            try {
                new ReleaseTransfer(here.streams()).fetch(machine, artifact);
                return;
            } catch (IOException failed) {
                problem = failed;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("the daemon is stopping", interrupted);
            }
        }
        throw new IOException(
                "cannot fetch %s: %s".formatted(artifact.source(), problem.getMessage()), problem);
    }

    /** Also removes a destination that an interrupted continuation has left. */
    private static void leaveBackups(SiteContext here) throws IOException, InterruptedException {
        Journal journal = PlatformService.journal(here.node().state());
        List<String> destinations =
                Stream.concat(
                                journal.destinations().stream(),
                                new CatalogStore(here.node())
                                        .catalog().destinations().stream()
                                                .map(Destination::name)
                                                .filter(journal::awaitsBackups))
                        .toList();
        if (!destinations.isEmpty()) {
            Cluster cluster = here.cluster();
            try (RunLock _ = cluster.lock("daemon (ending the backups)")) {
                new SiteBackups(cluster).leave(destinations);
            } catch (CommandFailure failed) {
                throw new IOException(failed.reason(), failed);
            }
        }
    }

    private void resumeBackups(SiteContext here, Pairing site)
            throws IOException, InterruptedException {
        Journal journal = PlatformService.journal(here.node().state());
        boolean due =
                journal.destinations().isEmpty()
                        && destination(here).filter(journal::awaitsBackups).isPresent();
        if (!due) {
            backupFailure = "";
        }
        if (!due || !backups.isDue(site.ticket().epoch())) {
            return;
        }
        Cluster cluster = here.cluster();
        try (RunLock _ = cluster.lock("daemon (continuing the backups)")) {
            long startMs = SystemClock.nowMs();
            try {
                new SiteBackups(cluster).resume();
                backupFailure = "";
            } catch (CommandFailure failed) {
                backupFailure = failed.reason();
            } catch (IOException failed) {
                backupFailure = oneLine(failed);
            }
            backups.pause(site.ticket().epoch(), startMs);
        }
    }

    /** Returns the destination of the last file. Only a new state can have another. */
    private Optional<String> destination(SiteContext here) throws IOException {
        ClusterState state = here.node().state();
        if (!state.equals(examined)) {
            List<Revision> all = PlatformService.read(state, RunValue.REVISIONS).all();
            destination =
                    all.isEmpty()
                            ? Optional.empty()
                            : all.getLast()
                                    .site(here.node().self())
                                    .flatMap(Platform::backups)
                                    .map(Backups::location)
                                    .map(DataOperations::destination);
            examined = state;
        }
        return destination;
    }

    private void drillRound() throws IOException, InterruptedException {
        SiteContext here = Objects.requireNonNull(context);
        Pairing site = site().orElse(null);
        if (site == null || !isResponsible(here)) {
            return;
        }
        if (site.step() == Step.ACTIVE
                && PlatformService.isApplied(here.node().state())
                && SetStore.names(here.node().state()).contains(DrillServer.name(Database.SET))) {
            // The status would take the stopped server of a drill for an outage.
            try {
                here.cluster().sites().endDrill();
            } catch (CommandFailure failed) {
                throw new IOException(failed.reason(), failed);
            }
        } else if (site.step() == Step.STANDBY) {
            drillIfDue(here, site);
        }
    }

    private void drillIfDue(SiteContext here, Pairing site)
            throws IOException, InterruptedException {
        OptionalLong everyMs =
                ValueSyntax.intervalMs(site.configuration().text(SiteOption.DRILL_EVERY));
        long lastMs = site.lastDrill().map(SiteEvent::timeMs).orElse(0L);
        // The ticket of a drill shows that an administrator is running one, or has kept it.
        if (everyMs.isEmpty()
                || Math.abs(System.currentTimeMillis() - lastMs) < everyMs.getAsLong()
                || !drills.isDue(lastMs)
                || here.version().isBehind()
                || here.sites().member().items(site).application().hasDrill()) {
            return;
        }
        long startMs = SystemClock.nowMs();
        try {
            boolean _ = here.cluster().sites().drill();
        } catch (CommandFailure | IOException failed) {
            LOG.warn("the scheduled drill has failed: {}", failed.getMessage());
            drills.pause(lastMs, startMs);
        }
    }

    @Override
    public List<String> problems() {
        String failure = backupFailure;
        return failure.isEmpty()
                ? List.of()
                : List.of(
                        "this site makes no backups, because it cannot continue those of the other site: "
                                + failure);
    }

    @Override
    public void stopping() {
        close();
    }

    @Override
    public void close() {
        loop.stop();
        drillLoop.stop();
    }
}
