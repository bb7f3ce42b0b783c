package io.aplomb.platform.node;

import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.daemon.platform.ApplicationQueries;
import io.aplomb.host.metrics.StatusServer;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.entry.EntryReports;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.ApplicationOverview;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Rebuild;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestoreState;
import io.aplomb.platform.usage.UsageReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that reports a platform's status to the console and to Prometheus. It reads the
 * node's own copy of the state, so it also answers without a quorum. Thread-safe.
 */
public final class StatusService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(StatusService.class);

    /** The port is open to anyone, whose requests must not keep the daemon busy. */
    private static final long PAGE_LIFETIME_NS = 1_000_000_000;

    private final Lock scraping = new ReentrantLock();
    private volatile @Nullable ClusterNode running;

    // The following fields are guarded by scraping.
    private String page = "";
    private long pageNs;

    // The following fields are guarded by this.
    private @Nullable StatusServer server;
    private boolean warned;
    private boolean closed;

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        var _ =
                operations
                        .on(
                                ApplicationQueries.STATUS,
                                _ ->
                                        applications(daemon, daemon.snapshots().take())
                                                .toArray(ApplicationStatus[]::new))
                        .on(ApplicationQueries.LOG, request -> log(daemon, request));
    }

    private static List<ApplicationStatus> applications(
            DaemonContext daemon, PlatformSnapshot snapshot) throws IOException {
        ClusterState state = new JournalStore(daemon.state(), daemon.node()).node().state();
        return new ApplicationOverview(
                        snapshot,
                        state.cib(),
                        PlatformService.history(state),
                        JournalStore.read(state, RunValue.FAILED_RELEASES),
                        JobRunner.TYPE.readAll(state),
                        MaintenancePages.in(ApplicationService.balancerFiles(state).values()))
                .all();
    }

    /** Returns what a state's platform must serve, without the faults that its leader measures. */
    public static ServiceOverview service(ClusterState state, String maintainedMachine) {
        Map<String, String> files = ApplicationService.balancerFiles(state);
        History history = PlatformService.history(state);
        return new ServiceOverview(
                ApplicationOverview.served(
                        state.cib(),
                        history,
                        JobRunner.TYPE.readAll(state),
                        MaintenancePages.in(files.values())),
                files.keySet().stream()
                        .filter(machine -> !files.getOrDefault(machine, "").isBlank())
                        .sorted()
                        .toList(),
                maintainedMachine,
                List.of(),
                Map.of(),
                EntryReports.in(state).faults(),
                addresses(state),
                lastRebuild(state).orElse(null));
    }

    private static Map<String, String> addresses(ClusterState state) {
        Map<String, String> addresses = new HashMap<>();
        for (String id : List.of(Desired.ADDRESS, Desired.IPV6_ADDRESS)) {
            Definition.find(state.cib(), id)
                    .map(it -> it.parameters().get("ip"))
                    .ifPresent(ip -> addresses.put(id, ip));
        }
        return addresses;
    }

    private static Optional<ServiceOverview.LastRebuild> lastRebuild(ClusterState state) {
        try {
            return JournalStore.read(state, RunValue.LAST_REBUILD);
        } catch (IOException damaged) {
            LOG.debug("cannot read the last rebuild: {}", damaged.getMessage());
            return Optional.empty();
        }
    }

    private static String[] log(DaemonContext daemon, LogSearch request) throws IOException {
        ClusterState state = new JournalStore(daemon.state(), daemon.node()).node().state();
        boolean isOfRequests = !request.status().isEmpty() || request.minMs() > 0;
        LogQuery query =
                new LogQuery(
                        request.application(),
                        isOfRequests ? LogQuery.ACCESS : "",
                        1_000 * request.sinceMs(),
                        request.lines(),
                        new LogQuery.Filter(
                                request.untilMs() == 0 ? Long.MAX_VALUE : 1_000 * request.untilMs(),
                                request.text(),
                                request.status(),
                                request.minMs(),
                                LogQuery.Filter.checkPath(
                                        Instance.of(state.cib(), request.application()))));
        List<Map.Entry<Long, String>> lines = new ArrayList<>();
        for (MachineStatus machine : daemon.snapshots().take().machines()) {
            if (machine.reachable()) {
                query.filtered(
                                new ApplicationClient(daemon.transport(), machine.name())
                                        .logs(query))
                        .forEach(it ->
                                lines.add(Map.entry(it.timeUs(), it.labeled(machine.name()))));
            } else {
                lines.add(
                        Map.entry(
                                Long.MAX_VALUE,
                                "The lines of %s are missing, because it does not answer."
                                        .formatted(machine.name())));
            }
        }
        return lines.stream()
                .sorted(Map.Entry.comparingByKey())
                .skip(Math.max(0, lines.size() - request.lines()))
                .map(Map.Entry::getValue)
                .toArray(String[]::new);
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        running = node;
        var _ = node.subscribeState(state -> listen(node, state, daemon));
    }

    /** One node reports a release, a rebuild or a restore that has not ended. */
    @Override
    public List<String> problems() {
        ClusterNode node = running;
        if (node == null || !node.self().equals(node.state().leader())) {
            return List.of();
        }
        Collection<String> files = ApplicationService.balancerFiles(node.state()).values();
        for (String name :
                Instance.all(node.state().cib()).stream()
                        .map(Instance::application)
                        .distinct()
                        .toList()) {
            if (files.stream().anyMatch(text -> new BalancerFile(text).lacksHealthPage(name))) {
                return List.of(
                        "the balancers request no health page of %s until its release has ended; if none is running, repeat: aplomb apply"
                                .formatted(name));
            }
        }
        if (Rebuild.isUnfinished(PlatformService.journal(node.state()))) {
            return List.of(
                    "the rebuild has not ended, so shared files may be missing, and no backup is made; if it is not running, repeat: aplomb rebuild");
        }
        try {
            return JournalStore.read(node.state(), RunValue.RESTORE).isUnfinished()
                    ? List.of(RestoreState.UNFINISHED)
                    : List.of();
        } catch (IOException unknown) {
            return List.of("cannot read the state of the last restore: " + unknown.getMessage());
        }
    }

    /** Opens the port once a platform has been applied. Each commit repeats a failed attempt. */
    private synchronized void listen(ClusterNode node, ClusterState state, DaemonContext daemon) {
        if (server != null || closed || !JournalStore.exists(state)) {
            return;
        }
        Optional<Member> self = state.membership().find(node.self());
        if (self.isEmpty() || self.get().kind() == Member.Kind.WITNESS) {
            return;
        }
        InetSocketAddress address =
                new InetSocketAddress(self.get().addresses().getFirst(), Platform.METRICS_PORT);
        try {
            server = StatusServer.open(address, requestLine -> respond(requestLine, daemon));
        } catch (IOException taken) {
            if (!warned) {
                LOG.warn("cannot serve the metrics on {}: {}", address, taken.getMessage());
            }
            warned = true;
        }
    }

    /** A failure of the history must not hide the other metrics. */
    private static String usage(DaemonContext daemon, PlatformSnapshot snapshot) {
        try {
            String minute =
                    daemon.pooled()
                            .call(snapshot.self(), ApplicationQueries.LAST_MINUTE, Operation.EMPTY);
            return UsageMetrics.page(Json.read(minute, UsageReport.class));
        } catch (IOException failed) {
            LOG.debug("the metrics lack the history: {}", failed.getMessage());
            return "";
        }
    }

    private String respond(String requestLine, DaemonContext daemon) {
        if (!requestLine.matches("GET /metrics[ ?].*")) {
            return StatusServer.response("404 Not Found", "The only page is /metrics.\n");
        }
        scraping.lock();
        try {
            if (page.isEmpty() || System.nanoTime() - pageNs > PAGE_LIFETIME_NS) {
                PlatformSnapshot snapshot = daemon.snapshots().take();
                page =
                        PlatformMetrics.page(snapshot, applications(daemon, snapshot))
                                + usage(daemon, snapshot);
                pageNs = System.nanoTime();
            }
            return StatusServer.response("200 OK", page);
        } catch (IOException unavailable) {
            return StatusServer.response(
                    "503 Service Unavailable", unavailable.getMessage() + "\n");
        } finally {
            scraping.unlock();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (server != null) {
            server.close();
        }
    }
}
