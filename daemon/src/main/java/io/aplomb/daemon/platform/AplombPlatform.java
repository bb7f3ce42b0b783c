package io.aplomb.daemon.platform;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.console.backend.Platform;
import io.aplomb.daemon.config.ConfigDocuments;
import io.aplomb.daemon.config.ConfigRpc;
import io.aplomb.daemon.config.MachineDocuments;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.doctor.RemoteMachines;
import io.aplomb.host.control.ControlSocketDirectory;
import io.aplomb.host.control.LocalStatusCache;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.control.RuntimeDirectory;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import io.aplomb.monitoring.report.AvailabilityReports;
import io.aplomb.monitoring.timeline.Timelines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The platform that this machine belongs to: all machines of its cluster, reached through the
 * daemon, or only this machine if no daemon runs. Thread-safe.
 */
public final class AplombPlatform implements Platform {

    /** A node name that matches no machine, so that none is treated as local. */
    private static final String NO_MACHINE = "(console)";

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");

    /** Cache lifetime; several viewers may each poll once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Long enough for another machine to take over a virtual IP. */
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(40);

    /** Years of availability data amount to a megabyte or two. */
    private static final Duration LEDGER_TIMEOUT = Duration.ofSeconds(10);

    private final Map<String, String> environment;
    private final String self;
    private final NodeClient nodeClient;
    private final ClusterActions cluster;
    private final Operations services;
    private final LocalStatusCache machine;
    private final ConfigDocuments documents;
    private final FindingsCache diagnosis;
    private final FindingsCache frenchDiagnosis;
    private @Nullable PlatformSnapshot last;
    private long lastNs;

    /**
     * @param environment locates this machine's processes and its daemon
     */
    public AplombPlatform(Map<String, String> environment) {
        this(environment, new DaemonNodeClient(environment));
    }

    /**
     * @param nodeClient reaches the daemon
     */
    public AplombPlatform(Map<String, String> environment, NodeClient nodeClient) {
        this.environment = Map.copyOf(environment);
        this.self = EventJournal.nodeName(environment);
        this.nodeClient = nodeClient;
        this.cluster = new ClusterActions(nodeClient);
        this.services = ConsoleRpcServices.of(environment);
        this.machine = new LocalStatusCache(self, environment);
        this.documents = new ConfigDocuments(this::machines, warning -> LOG.debug("{}", warning));
        RemoteMachines all = machines(_ -> true, this::sendIfReachable);
        this.diagnosis = new FindingsCache(environment, self, all, false);
        this.frenchDiagnosis = new FindingsCache(environment, self, all, true);
    }

    /**
     * Returns the platform of a lab, whose machines' files this process can access without running
     * on any of them.
     *
     * @param machines supplies the machines that are currently running
     */
    public static AplombPlatform ofLab(
            Supplier<List<LabNodeView>> machines, LabEventSource events) {
        return new AplombPlatform(
                Map.of(
                        EventJournal.NODE,
                        NO_MACHINE,
                        RuntimeDirectory.VARIABLE,
                        RuntimeDirectory.OFF),
                new LabNodeClient(machines, events));
    }

    /** Returns access to the other machines, for callers that send their own requests. */
    public RemoteMachines others() {
        return machines(name -> !name.equals(self), this::send);
    }

    private RemoteMachines machines(Predicate<String> filter, Transport transport) {
        return new RemoteMachines() {
            @Override
            public List<String> names() throws IOException {
                return snapshot().machines().stream()
                        .map(MachineStatus::name)
                        .filter(filter)
                        .toList();
            }

            @Override
            public String send(String name, Call call) throws IOException {
                return transport.send(name, call);
            }
        };
    }

    @Override
    public synchronized PlatformSnapshot snapshot() throws IOException {
        PlatformSnapshot known = last;
        if (known != null && System.nanoTime() - lastNs < FRESH_NS) {
            return known;
        }
        Optional<PlatformSnapshot> fromDaemon = nodeClient.snapshot();
        PlatformSnapshot fresh =
                fromDaemon.isPresent()
                        ? fromDaemon.get()
                        : new PlatformSnapshot(
                                System.currentTimeMillis(),
                                self,
                                self,
                                null,
                                List.of(machine.status()));
        last = fresh;
        lastNs = System.nanoTime();
        return fresh;
    }

    /** Discards cached status, so that the next query shows the effect of an action. */
    private synchronized void invalidate() {
        last = null;
        machine.invalidate();
    }

    @Override
    public ActionOutcome act(Action action, String author) throws IOException {
        try {
            return switch (action) {
                case Action.OfNode node -> act(node, author);
                case Action.OfResource resource -> act(resource, author);
                case Action.OfServer _,
                        Action.Weight _,
                        Action.Membership _,
                        Action.OrderCertificates _,
                        Action.HandOver _,
                        Action.OfMonitor _ ->
                        actOnMachines(action, author);
            };
        } finally {
            invalidate();
        }
    }

    @Override
    public CommandRun start(PlatformCommand command, String author) throws IOException {
        String node =
                ApplicationQueries.node(snapshot(), command)
                        .orElseThrow(() -> new IOException("only a platform has this command"));
        return nodeClient.call(
                node, ApplicationQueries.START, new ApplicationQueries.Order(command, author));
    }

    @Override
    public Optional<CommandRun> progress(String machine, String id) throws IOException {
        try {
            return Optional.of(nodeClient.call(machine, ApplicationQueries.PROGRESS, id));
        } catch (CallFailedException failed) {
            if (CallFailedException.Code.of(failed) == CallFailedException.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    /** Validates the node name before using it as a command argument. */
    private ActionOutcome act(Action.OfNode action, String author) throws IOException {
        return nodes().anyMatch(action.node()::equals)
                ? cluster.execute(ClusterActions.arguments(action), author)
                : new ActionOutcome(false, "there is no node '%s'".formatted(action.node()));
    }

    private ActionOutcome act(Action.OfResource action, String author) throws IOException {
        Optional<String> node = action.toNode();
        if (resources().noneMatch(action.resource()::equals)) {
            return new ActionOutcome(
                    false, "there is no resource '%s'".formatted(action.resource()));
        }
        if (node.isPresent() && nodes().noneMatch(node.get()::equals)) {
            return new ActionOutcome(false, "there is no node '%s'".formatted(node.get()));
        }
        return cluster.execute(action, snapshot(), author);
    }

    private Stream<String> nodes() throws IOException {
        ClusterOverview status = snapshot().cluster();
        return status == null ? Stream.empty() : status.nodes().stream().map(NodeStatus::name);
    }

    private Stream<String> resources() throws IOException {
        ClusterOverview status = snapshot().cluster();
        return status == null
                ? Stream.empty()
                : status.resources().stream()
                        .flatMap(each -> Stream.of(each.id(), each.group()))
                        .filter(name -> !name.isEmpty());
    }

    private ActionOutcome actOnMachines(Action action, String author) throws IOException {
        List<String> machines = ActionTargets.of(action, snapshot());
        var request = new ConsoleRpcServices.Act(action, author);
        List<Callable<ActionOutcome>> calls = new ArrayList<>();
        for (String each : machines) {
            calls.add(() ->
                    outcome(each, action, call(each, ConsoleRpcServices.ACT, request).outcome()));
        }
        List<Optional<ActionOutcome>> responses = ParallelCalls.invokeAll(calls, ACTION_TIMEOUT);
        List<ActionOutcome> outcomes = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            String name = machines.get(i);
            outcomes.add(
                    responses
                            .get(i)
                            .orElseGet(() ->
                                    new ActionOutcome(false, name + " did not answer in time")));
        }
        return ControlSocketDirectory.combine(outcomes)
                .orElseGet(() -> new ActionOutcome(false, ActionTargets.noTargetMessage(action)));
    }

    private static ActionOutcome outcome(
            String machine, Action action, Optional<ActionOutcome> answer) {
        if (answer.isEmpty()) {
            return new ActionOutcome(false, machine + ": " + ActionTargets.noTargetMessage(action));
        }
        ActionOutcome outcome = answer.get();
        return new ActionOutcome(outcome.done(), machine + ": " + outcome.text());
    }

    /**
     * Sends a request to the {@link ConsoleRpcServices} of this or another machine.
     *
     * @throws IOException with a message for the operator, if there is no response
     */
    <Q, R> R call(String name, Operation<Q, R> operation, Q request) throws IOException {
        Transport machines = this::send;
        return machines.call(name, operation, request);
    }

    private String send(String name, Call call) throws IOException {
        return name.equals(self) ? services.handle(call) : nodeClient.send(name, call);
    }

    /** Returns the channel to the daemons of all machines, including this one. */
    public Transport daemons() {
        return nodeClient;
    }

    /** Like {@link #send}, but fails at once if the machine is known to be unreachable. */
    private String sendIfReachable(String name, Call call) throws IOException {
        for (MachineStatus status : snapshot().machines()) {
            if (status.name().equals(name) && !status.reachable()) {
                throw CallFailedException.unavailable(name + " does not answer");
            }
        }
        return send(name, call);
    }

    @Override
    public String incidents(Duration since) throws IOException {
        Optional<String> all = nodeClient.events();
        String lines = all.isPresent() ? all.get() : EventHistory.lines(environment);
        return Timelines.json(lines, System.currentTimeMillis() - since.toMillis());
    }

    @Override
    public String availability(Duration since) throws IOException {
        return AvailabilityReports.json(ledgers(), since, System.currentTimeMillis());
    }

    /**
     * Returns the availability ledgers of all machines that respond, and that of the history.
     *
     * @throws IOException if the machines cannot be listed
     */
    public List<String> ledgers() throws IOException {
        List<Callable<String>> calls = new ArrayList<>();
        PlatformSnapshot snapshot = snapshot();
        for (MachineStatus each : snapshot.machines()) {
            calls.add(() -> call(each.name(), ConsoleRpcServices.LEDGER, Operation.EMPTY));
        }
        for (String node : ApplicationQueries.node(snapshot).stream().toList()) {
            calls.add(() -> nodeClient.call(node, ApplicationQueries.LEDGER, Operation.EMPTY));
        }
        return ParallelCalls.invokeAll(calls, LEDGER_TIMEOUT).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public String findings(boolean french) throws IOException {
        return (french ? frenchDiagnosis : diagnosis).get();
    }

    @Override
    public List<Document> documents() throws IOException {
        return documents.documents();
    }

    @Override
    public String text(DocumentName document, Optional<Integer> version) throws IOException {
        return documents.text(document, version);
    }

    @Override
    public List<Version> versions(DocumentName document) throws IOException {
        return documents.versions(document);
    }

    @Override
    public ActionOutcome check(DocumentName document, String text) throws IOException {
        return documents.check(document, text);
    }

    @Override
    public ActionOutcome apply(
            List<DocumentName> targets, int baseVersion, String text, String author, String why)
            throws IOException {
        return documents.apply(targets, baseVersion, text, author, why);
    }

    /** Returns configuration access for every machine. Calls to unreachable ones fail at once. */
    private List<MachineDocuments> machines() throws IOException {
        List<MachineDocuments> machines = new ArrayList<>();
        PlatformSnapshot now = snapshot();
        for (MachineStatus status : now.machines()) {
            String name = status.name();
            // Only the daemon can reach the cluster's store. A busy machine may have been too
            // slow for the snapshot, but it must not be left out of a change while it is online.
            ClusterOverview overview = now.cluster();
            Transport transport =
                    overview != null && (name.equals(self) || isOnline(overview, name))
                            ? nodeClient
                            : this::sendIfReachable;
            machines.add(ConfigRpc.remote(name, transport));
        }
        return machines;
    }

    private static boolean isOnline(ClusterOverview overview, String machine) {
        return overview.nodes().stream()
                .anyMatch(node -> node.name().equals(machine) && node.state() == NodeState.ONLINE);
    }

    /** Returns the name of this machine. */
    String self() {
        return self;
    }

    /** Returns the configurations of all machines. */
    public ConfigDocuments configurations() {
        return documents;
    }

    @Override
    public List<ApplicationStatus> applications() throws IOException {
        Optional<String> node = ApplicationQueries.node(snapshot());
        return node.isEmpty()
                ? List.of()
                : List.of(nodeClient.call(node.get(), ApplicationQueries.STATUS, Operation.EMPTY));
    }

    @Override
    public String history(long fromMs, long toMs, int points) throws IOException {
        String node =
                ApplicationQueries.node(snapshot())
                        .orElseThrow(() -> new IOException("only a platform has a history"));
        return nodeClient.call(
                node,
                ApplicationQueries.HISTORY,
                new ApplicationQueries.Period(fromMs, toMs, points));
    }

    @Override
    public List<String> applicationLog(LogSearch search) throws IOException {
        return List.of(
                nodeClient.call(
                        ApplicationQueries.node(snapshot()).orElse(self),
                        ApplicationQueries.LOG,
                        search));
    }

    @Override
    public DatabaseWorkload workload(String database, String node) throws IOException {
        return new MemberClient(nodeClient).workload(node, database);
    }

    @Override
    public List<String> log(String machineName, int lines) throws IOException {
        return MachineLog.lines(call(machineName, MachineLog.READ, lines));
    }
}
