package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ProxyStatus.Traffic;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.base.Bytes;
import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.cluster.pcs.CibPush;
import io.aplomb.cluster.pcs.Pcs;
import io.aplomb.cluster.pcs.PcsRequest;
import io.aplomb.cluster.pcs.PcsResult;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.network.FakeNetwork;
import io.aplomb.platform.node.FakeApplications;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.ApplicationOverview;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteVersion;
import io.aplomb.platform.release.Archive;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.RestoreAdmin;
import io.aplomb.storage.volume.node.VolumeAdmin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in memory, on a virtual clock. Its configuration is changed by the real pcs code. An
 * instance is healthy if its machine has its files and a route to the database, and its definition
 * does not contain the word "broken". With the word "absent", its agent is not installed. The
 * command "./faulty" fails a fifth of its requests. Every change is checked for what would make a
 * request fail.
 */
final class FakeCluster implements Cluster {
    private static final Pattern SERVER =
            Pattern.compile("server (\\S+) (\\d+\\.\\d+\\.\\d+\\.\\d+:\\d+)");
    private static final Pattern RELEASE = Pattern.compile("/srv/aplomb/releases/([0-9a-f]+)");

    /** An address that another host uses. */
    static final String ROUTER = "192.0.2.1";

    /** The changes so far, as command lines and similar texts. */
    final List<String> log = new ArrayList<>();

    final FakeData data = new FakeData(this);
    final FakeRestores restores = new FakeRestores(this);
    final FakeApplications applications = new FakeApplications();
    final FakeNetwork network = new FakeNetwork();
    Journal journal = Journal.EMPTY;
    final Map<String, Map<String, String>> files = new HashMap<>();
    final Set<String> lacking = new HashSet<>();

    /** The machines whose daemon takes the newer signs for the names of programs. */
    final Set<String> outdated = new HashSet<>();

    final Set<String> offline = new HashSet<>();

    /** The machines that work, but do not report their status. */
    final Set<String> silent = new HashSet<>();

    /** The resources that fail their health checks, whatever their definitions. */
    final Set<String> sick = new HashSet<>();

    /** The releases, as {@code MACHINE DIGEST}. */
    final Set<String> releases = new TreeSet<>();

    /** The change after which the command dies, as an index into {@link #log}. */
    int killedAfter = -1;

    /** Receives the description of each change. */
    Consumer<String> afterChange = _ -> {};

    Runnable afterPause = () -> {};

    /** Whether the snapshot has the status of a link. */
    boolean reportsSite = true;

    boolean errorsAreProvoked;

    /** The beginning of the changes that are refused. */
    String refused = "nothing";

    /** Whether the next change of the platform is refused. */
    boolean refusesNext;

    final Set<String> secrets = new HashSet<>();
    final Map<String, Long> secretTimesMs = new HashMap<>();

    final Map<String, Bytes> values = new ConcurrentHashMap<>();
    String author = "alice@laptop";

    /** The lines that have been shown outside the output of a step. */
    final List<String> reported = new CopyOnWriteArrayList<>();

    /** The resources that only SIGKILL ends. */
    final Set<String> unstoppable = new HashSet<>();

    /** The servers that the balancers have ejected. */
    final Set<String> ejected = new HashSet<>();

    /** The bugs of the balancers, by machine. */
    final Map<String, ProxyStatus.Bugs> bugs = new HashMap<>();

    /** The state of the balancers' certificate, and what it becomes with another order. */
    ProxyStatus.@Nullable CertificateOrder order;

    ProxyStatus.@Nullable CertificateOrder nextOrder;

    final Set<String> killed = new HashSet<>();

    /** Whether a change may make requests fail, as some that need a confirmation do. */
    boolean allowsOutages;

    /** Whether the status shows a disabled or unmanaged resource as stopped. */
    boolean stopsDisabled;

    long pauseMs = 10_000;

    boolean active = true;

    /** The machine on which the command runs. */
    String self;

    final Set<String> standby = new HashSet<>();

    /** The former members whose keys are still accepted. */
    final Set<String> keyHolders = new HashSet<>();

    private final AtomicReference<@Nullable RunLock> heldLock = new AtomicReference<>();

    /** Whether the other site has at once what this one has applied. */
    boolean standbyFollows = true;

    Optional<Maintenance> maintenance = Optional.empty();
    private String name = "";
    final Map<String, String> addresses = new LinkedHashMap<>();
    private final Set<String> witnesses = new HashSet<>();

    /** Whether a witness has been added, and nobody has looked at the cluster's state since. */
    private boolean witnessStarts;

    /** The applications' accounts, as the machine and the sign. */
    final Set<String> accounts = new HashSet<>();

    /** The time at which the last request ends, for each server in maintenance. */
    private final Map<String, Long> drainedAtMs = new HashMap<>();

    /** The time for which a server in maintenance still has a request. */
    long requestMs = 25_000;

    private Element cib =
            parse(
                    "<cib validate-with='pacemaker-3.9'><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>");
    List<Instance> instances = List.of();
    private boolean serving;
    private long nowMs;

    /** The death of the command. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    FakeCluster(String self) {
        this.self = self;
    }

    private static Element parse(String xml) {
        Diagnostics diagnostics = new Diagnostics();
        return CibReader.read(xml, "cib", diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.render()));
    }

    String configuration() {
        return CibWriter.write(cib);
    }

    Set<String> serversInMaintenance() {
        return drainedAtMs.keySet();
    }

    interface Change {
        void make() throws IOException;
    }

    void change(String description, Change change) throws IOException {
        if (description.startsWith(refused)) {
            throw new IOException("refused by the test");
        }
        if (refusesNext && !description.equals("record")) {
            refusesNext = false;
            throw new IOException("refused by the test");
        }
        change.make();
        log.add(description);
        afterChange.accept(description);
        instances = Instance.all(cib);
        boolean nowServing =
                servers(addressHolder()).stream().anyMatch(each -> each.status().equals("UP"));
        assertThat(nowServing || !serving || !active || allowsOutages)
                .as("the service continues after: %s", description)
                .isTrue();
        serving = nowServing;
        if (log.size() - 1 == killedAfter) {
            throw new Killed();
        }
    }

    private boolean addressFails() {
        return sick.contains("entry-address")
                || Definition.find(cib, "entry-address")
                        .filter(each -> xml(each).contains("broken"))
                        .isPresent();
    }

    private String addressHolder() {
        return possibleHolders().stream().findFirst().orElse("");
    }

    /** Returns the machines to which the cluster may move the address. */
    List<String> possibleHolders() {
        List<String> banned = inAddressRules("eq");
        return inAddressRules("ne").stream()
                .filter(each -> runsResources(each) && !banned.contains(each))
                .toList();
    }

    private List<String> inAddressRules(String operation) {
        return Pattern.compile("operation=\"%s\"[^>]*? value=\"([^\"]+)\"".formatted(operation))
                .matcher(Definition.find(cib, "entry-address").map(FakeCluster::xml).orElse(""))
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private boolean runsResources(String machine) {
        return addresses.containsKey(machine)
                && !offline.contains(machine)
                && !standby.contains(machine);
    }

    /** Returns whether no constraint keeps a resource off a machine that is behind. */
    private boolean mayRun(String id, String machine) {
        return runsResources(machine)
                && Definition.find(cib, Backlog.banId(machine))
                        .filter(ban ->
                                id.matches(ban.elements().getFirst().attribute("rsc-pattern", "")))
                        .isEmpty();
    }

    static String xml(Definition definition) {
        return definition.elements().stream().map(CibWriter::write).collect(Collectors.joining());
    }

    String balancerText(String machine) {
        return files.getOrDefault(machine, Map.of()).getOrDefault(Desired.HAPROXY, "");
    }

    boolean isHealthy(Instance instance) {
        String xml = xml(instance.definition());
        return active
                && !xml.contains("broken")
                && !xml.contains("absent")
                && !xml.contains("crashing")
                && !sick.contains(instance.id())
                && (instance.machine().isEmpty() || mayRun(instance.id(), instance.machine()))
                && RELEASE.matcher(xml)
                        .results()
                        .allMatch(each ->
                                releases.contains(machineOf(instance) + " " + each.group(1)))
                && (!xml.contains("DATABASE_HOST")
                        || instance.machine().isEmpty()
                        || balancerText(instance.machine()).contains("listen database"));
    }

    private String machineOf(Instance instance) {
        return instance.definition().machines().stream()
                .filter(each -> mayRun(instance.id(), each))
                .findFirst()
                .orElse(instance.machine());
    }

    private List<ServerStatus> servers(String balancer) {
        return SERVER.matcher(balancerText(balancer))
                .results()
                .map(each -> server(balancer, each.group(1), each.group(2)))
                .toList();
    }

    private ServerStatus server(String balancer, String server, String address) {
        Long drainedMs = drainedAtMs.get(balancer + " " + server);
        // The server for a TCP port has the name of its instance, and another address.
        boolean up =
                instances.stream()
                        .filter(each ->
                                each.served().address().equals(address)
                                        || server.startsWith(each.id() + ":"))
                        .filter(each -> FakeChecks.passes(each, balancerText(balancer)))
                        .anyMatch(this::isHealthy);
        boolean faulty =
                instances.stream()
                        .anyMatch(each ->
                                each.served().address().equals(address)
                                        && each.definition()
                                                .parameters()
                                                .containsValue("./faulty"));
        String status = drainedMs != null ? "MAINT" : up ? "UP" : "DOWN";
        Traffic traffic =
                new Traffic(
                        drainedMs == null ? up ? 1 : 0 : nowMs < drainedMs ? 1 : 0,
                        0,
                        nowMs / 100,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        faulty ? nowMs / 500 : 0);
        long failed = errorsAreProvoked ? 0 : traffic.serverErrors();
        var outcomes =
                new ProxyStatus.Outcomes(traffic.requests() - traffic.serverErrors(), failed, 0);
        String ejection = ejected.contains(server) ? "5 failures" : "";
        return new ServerStatus(
                server, address, status, "", 1, false, 0, 0, 0, 0, traffic, ejection, outcomes);
    }

    @Override
    public PlatformSnapshot snapshot() {
        witnessStarts = false;
        if (name.isEmpty()) {
            return new PlatformSnapshot(nowMs, self, self, null, List.of());
        }
        List<ResourceStatus> resources = new ArrayList<>();
        instances.forEach(each -> resources.add(status(each)));
        Background.all(cib)
                .forEach(each ->
                        resources.add(
                                started(
                                        each.id(),
                                        xml(each.definition()).contains("broken") ? "" : self)));
        resources.add(
                addressFails()
                        ? new ResourceStatus(
                                "entry-address",
                                "",
                                "",
                                "Stopped",
                                List.of(),
                                true,
                                "the move has failed",
                                false)
                        : started("entry-address", addressHolder()));
        Definition.find(cib, "entry-ipv6")
                .ifPresent(second ->
                        resources.add(
                                started(
                                        second.id(),
                                        sick.contains(second.id()) ? "" : addressHolder())));
        List<NodeStatus> nodes =
                addresses.keySet().stream()
                        .map(each ->
                                new NodeStatus(
                                        each,
                                        offline.contains(each)
                                                ? NodeState.OFFLINE
                                                : standby.contains(each)
                                                        ? NodeState.STANDBY
                                                        : NodeState.ONLINE,
                                        witnesses.contains(each),
                                        List.of()))
                        .toList();
        ClusterOverview cluster =
                new ClusterOverview(true, "", self, false, nodes, resources)
                        .withDatabases(data.databases())
                        .withVolumes(data.volumes())
                        .withService(service())
                        .withSite(!data.peer.isEmpty() && reportsSite ? site() : null);
        return new PlatformSnapshot(
                nowMs, name, self, cluster, addresses.keySet().stream().map(this::status).toList());
    }

    private SiteStatus site() {
        return new SiteStatus(
                name,
                SiteStatus.SiteStep.UNREPORTED,
                "other",
                SiteStatus.SiteStep.UNREPORTED,
                0,
                active ? name : "other",
                1,
                "",
                List.of(),
                List.of(),
                standbySite());
    }

    private SiteStatus.Standby standbySite() {
        try {
            SiteVersion own = local().read(RunValue.SITE_VERSION);
            return new SiteStatus.Standby(
                    standbyFollows ? own.wanted() : "", own.changedMs(), "", "");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private ServiceOverview service() {
        return new ServiceOverview(
                ApplicationOverview.served(
                        cib,
                        applications.history,
                        applications.jobs,
                        MaintenancePages.in(List.of())),
                addresses.keySet().stream().filter(each -> !balancerText(each).isEmpty()).toList(),
                "",
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                null);
    }

    ResourceStatus status(Instance instance) {
        String id = instance.id();
        if (xml(instance.definition()).contains("absent")) {
            String trouble = id + " start on n1 returned 'not installed' (no such program)";
            return new ResourceStatus(id, "", "", "Stopped", List.of(), true, trouble, true);
        }
        if (xml(instance.definition()).contains("crashing")) {
            String trouble = id + " start on n1 returned 'error' (exited with status 2)";
            return new ResourceStatus(id, "", "", "Stopped", List.of(), true, trouble, false);
        }
        String machine = machineOf(instance);
        return started(id, mayRun(id, machine) ? machine : "");
    }

    private ResourceStatus started(String id, String place) {
        String machine = stopsDisabled && Definition.isHeld(cib, id) ? "" : place;
        return new ResourceStatus(
                id,
                "",
                "",
                machine.isEmpty() ? "Stopped" : "Started",
                machine.isEmpty() ? List.of() : List.of(machine),
                true,
                "",
                false);
    }

    private MachineStatus status(String machine) {
        BackendStatus backend =
                new BackendStatus(
                        "web",
                        "http",
                        "UP",
                        0,
                        0,
                        new Traffic(0, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                        servers(machine),
                        0,
                        null);
        ProxyStatus proxy =
                new ProxyStatus(
                        1,
                        List.of(),
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(backend),
                        List.of(),
                        order == null
                                ? List.of()
                                : List.of(
                                        new ProxyStatus.CertificateStatus(
                                                "site.pem", 0, Long.MAX_VALUE / 2, order)),
                        bugs.get(machine));
        return new MachineStatus(
                machine,
                !offline.contains(machine) && !silent.contains(machine),
                "",
                1,
                0,
                0,
                0,
                balancerText(machine).isEmpty() ? List.of() : List.of(proxy),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    @Override
    public AtomicReference<@Nullable RunLock> heldLock() {
        return heldLock;
    }

    @Override
    public MachineClient machine(String machine) {
        return offline.contains(machine)
                ? new MachineClient(
                        (_, _) -> {
                            throw CallFailedException.unavailable(machine + " does not answer");
                        },
                        machine)
                : new MachineClient(
                        new FakeMember(this, machine).client().transport(), "", holder());
    }

    @Override
    public void upload(String machine, Archive archive, Artifact artifact, Consumer<String> lines)
            throws IOException {
        var _ = machine(machine).system(); // fails if it is offline
        new FakeMember(this, machine).unpack(artifact.digest());
    }

    boolean has(String machine, String sign) {
        if (outdated.contains(machine)
                && (sign.equals(Requirement.DAEMON) || sign.startsWith(Requirement.PACKAGE))) {
            return false;
        }
        if (sign.startsWith("user:app-")) {
            return accounts.contains(machine + " " + sign);
        }
        Matcher release = RELEASE.matcher(sign);
        return release.lookingAt()
                ? releases.contains(machine + " " + release.group(1))
                : lacking.stream().noneMatch(sign::contains);
    }

    @Override
    public MachineClient local() {
        return machine(self);
    }

    @Override
    public Map<String, Map<String, String>> files() {
        Map<String, Map<String, String>> copy = new HashMap<>();
        files.forEach((machine, texts) -> copy.put(machine, Map.copyOf(texts)));
        copy.keySet().removeAll(offline);
        return copy;
    }

    @Override
    public void change(ClusterChange change) throws IOException {
        change(String.join(" ", change.commands().getFirst()), () -> execute(change));
    }

    private void execute(ClusterChange change) {
        switch (change) {
            case ClusterChange.Form it -> {
                name = it.name();
                it.founders().forEach(this::join);
                it.witness().ifPresent(witnesses::add);
            }
            case ClusterChange.AddNode it -> join(it.machine());
            case ClusterChange.AddWitness it -> {
                join(it.machine());
                witnesses.add(it.machine().name());
                witnessStarts = true;
            }
            case ClusterChange.RemoveNode it -> remove(it.name());
            case ClusterChange.RotateKeys _ -> {
                assertThat(offline).as("the members that would be locked out").isEmpty();
                assertThat(witnessStarts).as("the witness is not online yet").isFalse();
                keyHolders.clear();
            }
            case ClusterChange.Standby it -> standby(it);
            case ClusterChange.SetSecret it -> secrets.add(it.name());
            case ClusterChange.RemoveSecret it -> secrets.remove(it.name());
            case ClusterChange.Push it ->
                    push(parse(CibWriter.write(it.before())), parse(CibWriter.write(it.after())));
            case ClusterChange.Delete it -> delete(it);
            case ClusterChange.Disable it ->
                    it.ids().forEach(id -> pcs(List.of("resource", "disable", id)));
            case ClusterChange.SetTiming _,
                    ClusterChange.Enable _,
                    ClusterChange.Ban _,
                    ClusterChange.CacheFiles _,
                    ClusterChange.OrderAfterFiles _ ->
                    change.commands().forEach(this::pcs);
            case ClusterChange.CleanUp _, ClusterChange.Restart _, ClusterChange.Move _ -> {}
        }
    }

    /** Removes a member. A machine that joins under its name is a clean one. */
    private void remove(String machine) {
        assertThat(addresses.remove(machine)).as("the member %s", machine).isNotNull();
        assertThat(data.sets.values()).noneMatch(each -> each.nodes().contains(machine));
        assertThat(instances).noneMatch(each -> each.machine().equals(machine));
        keyHolders.add(machine);
        offline.remove(machine);
        witnesses.remove(machine);
        files.remove(machine);
        accounts.removeIf(each -> each.startsWith(machine + " "));
        releases.removeIf(each -> each.startsWith(machine + " "));
        data.emptyBricks.add(machine);
    }

    private void standby(ClusterChange.Standby change) {
        if (!change.on()) {
            standby.remove(change.name());
            return;
        }
        assertThat(data.sets.values()).noneMatch(each -> each.primary().equals(change.name()));
        instances.stream()
                .filter(each -> each.machine().equals(change.name()))
                .forEach(each ->
                        assertThat(Health.servers(snapshot(), each))
                                .allMatch(Health.Server::isDrained));
        standby.add(change.name());
        assertThat(standby).hasSize(1);
    }

    Set<String> members() {
        return addresses.keySet();
    }

    private void join(ClusterChange.Machine machine) {
        network.policy()
                .ifPresent(policy ->
                        assertThat(policy.senders()).contains(machine.address().toString()));
        addresses.put(machine.name(), machine.address().toString());
    }

    /** Does to the configuration what {@code secret set} does. */
    void changeSecret(String secret) {
        String copy = FormerSecrets.copyName(secret, nowMs);
        secrets.add(copy);
        secretTimesMs.put(secret, System.currentTimeMillis() + 1);
        cib = cib.withChanged("configuration", known -> FormerSecrets.keeping(known, secret, copy));
        instances = Instance.all(cib);
    }

    void mount(List<String> machines) {
        pcs(List.of("resource", "create", "files", "aplomb:Volume", "clone", "--force"));
        cib = Desired.mounts(machines).installedIn(cib);
    }

    @Override
    public DatabaseAdmin databases() {
        return data.databaseAdmin;
    }

    @Override
    public VolumeAdmin volumes() {
        return data.volumeAdmin;
    }

    @Override
    public BackupAdmin backups() {
        return data.backupAdmin;
    }

    @Override
    public RestoreAdmin restores() {
        return restores;
    }

    @Override
    public SiteAdmin sites() {
        return data.siteAdmin;
    }

    private void push(Element before, Element after) {
        if (CibPush.apply(cib, after, "", Optional.of(before))
                instanceof CibPush.Pushed(Element pushed)) {
            for (Instance each : instances) {
                if (!Definition.find(pushed, each.id()).equals(Optional.of(each.definition()))) {
                    assertThat(Health.servers(snapshot(), each))
                            .as("the requests to %s", each.id())
                            .allMatch(server -> server.status().traffic().sessions() == 0);
                    if (unstoppable.contains(each.id())) {
                        killed.add(each.id());
                    }
                }
            }
            cib = parse(CibWriter.write(pushed));
        }
    }

    private void delete(ClusterChange.Delete change) {
        instances.stream()
                .filter(each -> each.id().equals(change.id()) && !offline.contains(each.machine()))
                .filter(_ -> !allowsOutages)
                .forEach(each -> assertThat(Health.servers(snapshot(), each)).isEmpty());
        change.commands().forEach(this::pcs);
    }

    void pcs(List<String> command) {
        PcsResult result =
                Pcs.run(
                        new PcsRequest(
                                cib,
                                command,
                                false,
                                Instant.EPOCH.atOffset(ZoneOffset.UTC),
                                AgentCatalog.none()));
        assertThat(result).isNotInstanceOf(PcsResult.Refused.class);
        cib = result instanceof PcsResult.Changed changed ? changed.cib() : cib;
    }

    @Override
    public void configure(String file, String text, List<String> machines, int watchS)
            throws IOException {
        for (String machine : machines) {
            change(
                    "configure %s on %s".formatted(file, machine),
                    () -> files.computeIfAbsent(machine, _ -> new HashMap<>()).put(file, text));
        }
    }

    @Override
    public void act(Action any) throws IOException {
        if (!(any instanceof Action.OfServer action)) {
            order = nextOrder;
            return;
        }
        String server = action.machine().orElseThrow() + " " + action.server();
        change(
                action.verb() + " " + server,
                () ->
                        drainedAtMs.compute(
                                server,
                                (_, _) ->
                                        action.verb() == Action.ServerVerb.READY
                                                ? null
                                                : Long.valueOf(nowMs + requestMs)));
    }

    @Override
    public String author() {
        return author;
    }

    @Override
    public void report(String line) {
        reported.add(line);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void pause() {
        nowMs += pauseMs;
        afterPause.run();
    }
}
