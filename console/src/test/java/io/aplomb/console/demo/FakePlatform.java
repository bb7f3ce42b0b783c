package io.aplomb.console.demo;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.ApplicationStatus.ReleaseStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.DatabaseWorkload.ClientSession;
import io.aplomb.api.platform.DatabaseWorkload.LockWait;
import io.aplomb.api.platform.DatabaseWorkload.StatementStatistics;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.MachineStatus.MonitorStatus;
import io.aplomb.api.platform.MachineStatus.VirtualIpStatus;
import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.console.backend.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A fake platform of two load balancers with 100 servers each and a witness. It has changing
 * metrics, a server that fails every minute, a cluster and documents. Actions take effect at once.
 * Thread-safe.
 */
public final class FakePlatform implements Platform {

    /** The machine names. */
    public static final List<String> MACHINES = List.of("balancer-1", "balancer-2", "witness");

    private static final List<String> BALANCERS = MACHINES.subList(0, 2);
    private static final double MS = 1_000;
    private static final int LOG_LINES = 1_000;

    private final LongSupplier wallMs;
    private final long startMs;
    private final FakeProxies proxies = new FakeProxies();
    private final FakeCluster cluster = new FakeCluster(MACHINES);
    private final FakeDocuments documents;
    private final FakeHistory history;
    private final Map<String, String> monitors = new LinkedHashMap<>();
    private String master = BALANCERS.getFirst();
    private long masterSinceMs;
    private final List<Action> actions = new ArrayList<>();
    private final List<PlatformCommand> commands = new ArrayList<>();
    private Optional<CommandRun> run = Optional.of(run(true, false, "first step"));
    private boolean hasFile;
    private int snapshotCount;

    /**
     * @param wallMs the clock, in epoch milliseconds
     */
    public FakePlatform(LongSupplier wallMs) {
        this.wallMs = wallMs;
        this.startMs = wallMs.getAsLong();
        this.masterSinceMs = startMs;
        this.documents = new FakeDocuments(BALANCERS, startMs);
        this.history = new FakeHistory(startMs);
    }

    @Override
    public List<ApplicationStatus> applications() {
        return List.of(
                new ApplicationStatus(
                        "shop",
                        7,
                        startMs,
                        true,
                        List.of(process("shop-balancer-1-8080", "Started", "")),
                        List.of(process("shop.worker-mail", "Stopped", "exited with status 2")),
                        List.of(
                                new ApplicationStatus.JobStatus(
                                        "shop.job-clean", startMs, "balancer-2", false, "", 0)),
                        List.of(
                                new ReleaseStatus(
                                        0,
                                        startMs,
                                        "bob@desk",
                                        "77aa001 Break it",
                                        "the release command exited with status 1"),
                                new ReleaseStatus(
                                        7, startMs, "ann@laptop", "3f2c9d1 Add a <b>cart</b>", ""),
                                new ReleaseStatus(
                                        6, startMs - 1, "bob@desk", "9b1e0aa Begin", ""))));
    }

    private static ClusterOverview.ResourceStatus process(String id, String role, String trouble) {
        List<String> nodes = trouble.isEmpty() ? List.of("balancer-1") : List.of();
        return new ClusterOverview.ResourceStatus(
                id, "aplomb:Process", "", role, nodes, true, trouble, false);
    }

    @Override
    public String history(long fromMs, long toMs, int points) {
        return """
        {"steps": {"fromMs": %d, "stepMs": 60000, "points": 2},
         "series": [{"part": {"kind": "APPLICATION", "name": "shop"}, "machine": "", "metric": "ERRORS", "unit": "NUMBER", "values": [null, 3]}],
         "traffic": [{"application": "shop", "count": 9, "errors": 3, "slowest": [],
                      "failing": [{"name": "GET /<b>cart</b>", "count": 3, "errors": 3, "totalMs": 30, "longestMs": 20}]}],
         "marks": [{"timeMs": %1$d, "kind": "RELEASE", "subject": "shop", "text": "7"}]}\
        """
                .formatted(fromMs);
    }

    @Override
    public List<String> applicationLog(LogSearch search) {
        return search.text().isEmpty()
                ? List.of("balancer-1 server-8080: <b>started</b>")
                : List.of(
                        "found %s, %s, %d"
                                .formatted(search.text(), search.status(), search.minMs()));
    }

    @Override
    public DatabaseWorkload workload(String database, String node) {
        StatementStatistics report =
                new StatementStatistics("shop", 4, 6_000, "SELECT * FROM orders WHERE total <$1");
        StatementStatistics lookup =
                new StatementStatistics("shop", 9_000, 900, "SELECT name FROM users WHERE id = $1");
        LockWait wait =
                new LockWait(
                        "shop",
                        7_000,
                        new ClientSession(12, "shop", false, "ALTER TABLE users ADD age int"),
                        List.of(new ClientSession(9, "shop", true, "<b>UPDATE</b> users")));
        return new DatabaseWorkload(
                node, List.of(report, lookup), List.of(lookup, report), List.of(wait), "");
    }

    /** Makes the cluster that of a platform file. */
    public synchronized void applyFile() {
        hasFile = true;
        cluster.ungroup();
    }

    private static ServiceOverview service() {
        var instance = new ServiceOverview.ServedInstance("web", "balancer-1", "10.1.0.11:8080");
        var job =
                new ServiceOverview.ServedWorker(
                        "shop.job-clean",
                        "",
                        true,
                        true,
                        "the run of 2027-01-08T03:00:00Z exited with status 3");
        return new ServiceOverview(
                List.of(
                        new ServiceOverview.ServedApplication(
                                "shop",
                                true,
                                false,
                                "",
                                List.of(instance),
                                List.of(job),
                                List.of())),
                BALANCERS,
                "",
                List.of(),
                Map.of(),
                Map.of(),
                Map.of("address", "192.0.2.100"),
                null);
    }

    private static CommandRun run(boolean running, boolean done, String line) {
        return new CommandRun("balancer-1", "first", running, done, List.of(line));
    }

    @Override
    public synchronized CommandRun start(PlatformCommand command, String author) {
        commands.add(command);
        run = Optional.of(run(true, false, "first step"));
        return run.orElseThrow();
    }

    @Override
    public synchronized Optional<CommandRun> progress(String machine, String id) {
        return run.filter(it -> it.id().equals(id));
    }

    /** Ends the command that is running. */
    public synchronized void endCommand(boolean done, String line) {
        run = Optional.of(run(false, done, line));
    }

    /** Forgets the command that is running, as a daemon that restarts does. */
    public synchronized void forgetCommand() {
        run = Optional.empty();
    }

    /** Returns the commands that were started, in order. */
    public synchronized List<PlatformCommand> commands() {
        return List.copyOf(commands);
    }

    /** Returns the number of snapshots requested. */
    public synchronized int snapshotCount() {
        return snapshotCount;
    }

    /** Returns the executed actions, in order. */
    public synchronized List<Action> actions() {
        return List.copyOf(actions);
    }

    @Override
    public synchronized PlatformSnapshot snapshot() {
        snapshotCount++;
        double atS = (wallMs.getAsLong() - startMs) / MS;
        List<MachineStatus> machines = new ArrayList<>();
        for (String name : MACHINES) {
            boolean balancer = BALANCERS.contains(name);
            machines.add(
                    new MachineStatus(
                            name,
                            true,
                            "1.0.0-rc4",
                            balancer ? 8 : 1,
                            Math.round(100 * (1.2 + Math.sin(atS / 20))) / 100.0,
                            16L << 30,
                            (9L << 30) + Math.round(1e8 * Math.sin(atS / 50)),
                            balancer ? List.of(proxies.on(name, atS)) : List.of(),
                            balancer ? List.of(address(name)) : List.of(),
                            balancer ? List.of() : monitored(atS),
                            List.of(),
                            List.of()));
        }
        ClusterOverview status = cluster.status(atS);
        return new PlatformSnapshot(
                wallMs.getAsLong(),
                "example",
                MACHINES.getFirst(),
                hasFile ? status.withService(service()) : status,
                hasFile ? machines.reversed() : machines);
    }

    private VirtualIpStatus address(String machine) {
        boolean holds = machine.equals(master);
        return new VirtualIpStatus(
                "VI_1",
                holds ? "MASTER" : "BACKUP",
                holds ? 110 : 100,
                "eth0",
                List.of("192.0.2.10/24", "2001:db8::10/64"),
                masterSinceMs);
    }

    private List<MonitorStatus> monitored(double atS) {
        List<MonitorStatus> statuses = new ArrayList<>();
        boolean down = FakeProxies.failingServerIsDown(atS);
        for (String name : List.of("shop/http", "mail/smtp", "databases/sql", "balancers/ping")) {
            String setting = monitors.getOrDefault(name, "");
            boolean failing = name.startsWith("shop") && down;
            statuses.add(
                    new MonitorStatus(
                            name.substring(0, name.indexOf('/')),
                            name.substring(name.indexOf('/') + 1),
                            setting.equals("DISABLE") ? "disabled" : failing ? "down" : "up",
                            failing ? "shop-07: Connection refused" : "",
                            startMs,
                            setting.startsWith("by ") ? setting.substring(3) : ""));
        }
        return statuses;
    }

    @Override
    public synchronized ActionOutcome act(Action action, String author) {
        actions.add(action);
        return switch (action) {
            case Action.OfNode(String node, Action.NodeVerb verb) -> cluster.apply(node, verb);
            case Action.OfResource(String id, Action.ResourceVerb verb, Optional<String> toNode) ->
                    cluster.apply(id, verb, toNode);
            case Action.OfServer(
                            Optional<String> machine,
                            String backend,
                            String server,
                            Action.ServerVerb verb) -> {
                proxies.setState(machine.map(List::of).orElse(BALANCERS), backend, server, verb);
                yield new ActionOutcome(true, backend + "/" + server + ": " + verb);
            }
            case Action.Weight(
                            Optional<String> machine,
                            String backend,
                            String server,
                            int weight) -> {
                proxies.setWeight(machine.map(List::of).orElse(BALANCERS), backend, server, weight);
                yield new ActionOutcome(true, backend + "/" + server + ": weight " + weight);
            }
            case Action.Membership change ->
                    new ActionOutcome(
                            true, change.backend() + ": " + change.verb() + change.arguments());
            case Action.OrderCertificates _ ->
                    new ActionOutcome(false, "no certificate is ordered");
            case Action.HandOver(String name) -> {
                master = BALANCERS.get(1 - BALANCERS.indexOf(master));
                masterSinceMs = wallMs.getAsLong();
                yield new ActionOutcome(true, master + " has " + name + " now.");
            }
            case Action.OfMonitor(String group, String service, MonitorVerb verb) -> {
                monitors.put(
                        group + "/" + service,
                        verb == MonitorVerb.ACKNOWLEDGE ? "by " + author : verb.name());
                yield new ActionOutcome(true, group + "/" + service + ": " + verb);
            }
        };
    }

    @Override
    public synchronized String incidents(Duration since) {
        return history.incidents(since, wallMs.getAsLong());
    }

    @Override
    public synchronized String availability(Duration since) {
        return history.availability(since, wallMs.getAsLong());
    }

    @Override
    public synchronized String findings(boolean french) {
        return french
                ? """
                [{"machine": "witness", "id": "clock", "severity": "warning", "title": "L’horloge dérive", "detail": "", "fix": ""}]\
                """
                : history.findings();
    }

    @Override
    public synchronized List<Document> documents() {
        return documents.all();
    }

    @Override
    public synchronized String text(DocumentName document, Optional<Integer> version) {
        return documents.text(document, version.orElse(0));
    }

    @Override
    public synchronized List<Version> versions(DocumentName document) {
        return documents.versions(document);
    }

    @Override
    public ActionOutcome check(DocumentName document, String text) {
        return FakeDocuments.check(text);
    }

    @Override
    public synchronized ActionOutcome apply(
            List<DocumentName> names, int baseVersion, String text, String author, String why) {
        return documents.apply(names, baseVersion, text, author, why, wallMs.getAsLong());
    }

    @Override
    public List<String> log(String machine, int lines) {
        List<String> log = new ArrayList<>();
        for (int i = Math.max(0, LOG_LINES - lines); i < LOG_LINES; i++) {
            log.add(machine + " haproxy[1210]: 10.9.0." + i % 250 + " www shop/shop-01 200 " + i);
        }
        return log;
    }
}
