package io.aplomb.platform.alarm;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabaseMember;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.api.platform.ProxyStatus.Outcomes;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ProxyStatus.Traffic;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.api.platform.ServiceOverview.ServedWorker;
import io.aplomb.api.platform.VolumeProblem;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A healthy platform with the servers a and b and the witness c, whose state a test changes. */
final class SimulatedPlatform {
    private static final List<String> SERVERS = List.of("a", "b");

    final Map<String, String> serverStates = new HashMap<>();
    final Map<String, String> ejections = new HashMap<>();
    final Map<String, String> excluded = new HashMap<>();
    final Map<String, MemberState> memberStates = new HashMap<>();
    final Map<String, List<CertificateStatus>> certificates = new HashMap<>();
    final Map<String, String> entryFaults = new HashMap<>();
    final Set<String> lost = new HashSet<>();
    final Set<String> silent = new HashSet<>();
    final Set<String> unchecked = new HashSet<>();
    final Set<String> hungBalancers = new HashSet<>();
    final Set<String> databaseRouters = new HashSet<>();
    final Set<String> failedResources = new HashSet<>();

    /** The resources that run again, although their failure is remembered. */
    final Set<String> restarted = new HashSet<>();

    final List<ServedWorker> workers = new ArrayList<>();
    DatabasePhase phase = DatabasePhase.SERVING;
    boolean hasFile = true;
    ProxyStatus.@Nullable Bugs bugs;
    boolean hasApplication = true;
    boolean released = true;
    boolean maintenancePage;
    String maintained = "";
    String databaseName = "app";
    long freeBytes = 500;
    long nowMs = 1_000;

    // The counters of the balancer on a.
    long good;
    long errors;
    long abandoned;
    long waiting;
    long webSockets;
    long slowed;

    // The counters of the balancer on b.
    long goodOnB;
    long errorsOnB;

    /** The failures in a row of a page that has worked. */
    long cartFailures;

    /** Requests that the balancer has refused, and those whose failure it has explained. */
    long refused;

    long explained;
    boolean classifies = true;

    PlatformSnapshot snapshot() {
        List<String> names = List.of("a", "b", "c");
        List<NodeStatus> nodes =
                names.stream()
                        .map(name ->
                                new NodeStatus(
                                        name,
                                        lost.contains(name) ? NodeState.OFFLINE : NodeState.ONLINE,
                                        name.equals("c"),
                                        List.of()))
                        .toList();
        List<ResourceStatus> resources =
                List.of(
                        resource("entry", "IPaddr2", "a"),
                        resource("web-a-80", "Process", "a"),
                        resource("web-b-80", "Process", "b"),
                        resource("database", "Database", "a"),
                        resource("database", "Database", "b"));
        resources = new ArrayList<>(resources);
        for (ServedWorker worker : workers) {
            resources.add(resource(worker.resource(), "Process", "b"));
        }
        ClusterOverview cluster =
                new ClusterOverview(true, "", "a", false, nodes, resources)
                        .withDatabases(List.of(database()))
                        .withVolumes(List.of(volume()));
        var application =
                new ServedApplication(
                        "web",
                        released,
                        maintenancePage,
                        databaseName,
                        SERVERS.stream()
                                .map(name ->
                                        new ServedInstance(
                                                "web-" + name + "-80", name, name + ":80"))
                                .toList(),
                        workers,
                        List.of());
        var service =
                new ServiceOverview(
                        hasApplication ? List.of(application) : List.of(),
                        SERVERS,
                        maintained,
                        List.of(),
                        excluded,
                        entryFaults,
                        Map.of(),
                        null);
        return new PlatformSnapshot(
                nowMs,
                "shop",
                "a",
                hasFile ? cluster.withService(service) : cluster,
                names.stream().map(this::machine).toList());
    }

    private ResourceStatus resource(String id, String agent, String node) {
        boolean failed = failedResources.contains(id + "@" + node);
        return new ResourceStatus(
                id,
                agent,
                "",
                "",
                (failed && !restarted.contains(id)) || lost.contains(node)
                        ? List.of()
                        : List.of(node),
                true,
                failed ? "it failed" : "",
                false);
    }

    private DatabaseStatus database() {
        return new DatabaseStatus(
                "database",
                "postgresql",
                1,
                phase,
                "a",
                false,
                !lost.contains("b") && memberStates.isEmpty(),
                List.of(),
                Optional.empty(),
                SERVERS.stream()
                        .map(name ->
                                new DatabaseMember(
                                        name,
                                        memberStates.getOrDefault(name, MemberState.STREAMING),
                                        true,
                                        "",
                                        0,
                                        "",
                                        ServerProblems.NONE))
                        .toList(),
                "");
    }

    private VolumeStatus volume() {
        return new VolumeStatus(
                "files",
                "gluster",
                lost.isEmpty() ? VolumeState.HEALTHY : VolumeState.DEGRADED,
                "2 copies",
                "",
                SERVERS,
                SERVERS.stream()
                        .map(name ->
                                new BrickStatus(
                                        1,
                                        name,
                                        "",
                                        false,
                                        lost.contains(name) ? CopyState.UNKNOWN : CopyState.ONLINE,
                                        0,
                                        1000,
                                        freeBytes))
                        .toList(),
                lost.stream()
                        .map(name ->
                                new VolumeProblem(
                                        VolumeProblem.Kind.BRICK_UNKNOWN, false, name, ""))
                        .toList());
    }

    private MachineStatus machine(String name) {
        boolean balances = SERVERS.contains(name) && !hungBalancers.contains(name);
        return new MachineStatus(
                name,
                !lost.contains(name) && !silent.contains(name),
                "",
                1,
                0,
                0,
                0,
                balances
                        ? List.of(
                                proxy(
                                        name.equals("a"),
                                        databaseRouters.contains(name) ? "database" : "web"))
                        : List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private ProxyStatus proxy(boolean active, String backend) {
        Traffic none = traffic(0, 0, 0, 0);
        List<ServerStatus> servers =
                List.of(
                        server(
                                "a",
                                active
                                        ? traffic(
                                                0,
                                                good + errors + explained + webSockets,
                                                0,
                                                errors + explained)
                                        : none),
                        server("b", none));
        Traffic all =
                active
                        ? traffic(
                                waiting + webSockets,
                                good + errors + explained + abandoned + refused,
                                abandoned + refused,
                                errors + explained)
                        : none;
        Outcomes outcomes =
                active && classifies
                        ? new Outcomes(
                                good + webSockets,
                                errors + abandoned,
                                waiting,
                                slowed,
                                cartFailures == 0
                                        ? List.of()
                                        : List.of(
                                                new ProxyStatus.FailingPage(
                                                        "GET /cart", cartFailures)))
                        : goodOnB > 0 ? new Outcomes(goodOnB, errorsOnB, 0) : null;
        return new ProxyStatus(
                1,
                List.of(),
                0,
                0,
                0,
                List.of(),
                List.of(new BackendStatus(backend, "http", "UP", 0, 0, all, servers, 0, outcomes)),
                List.of(),
                certificates.getOrDefault(active ? "a" : "b", List.of()),
                active ? bugs : null);
    }

    private ServerStatus server(String name, Traffic traffic) {
        return new ServerStatus(
                name + "-80",
                name + ":80",
                serverStates.getOrDefault(name, lost.contains(name) ? "DOWN" : "UP"),
                unchecked.contains(name) ? "INI" : "",
                1,
                false,
                0,
                0,
                0,
                0,
                traffic,
                ejections.getOrDefault(name, ""),
                null);
    }

    private static Traffic traffic(long open, long requests, long clientErrors, long serverErrors) {
        return new Traffic(open, 0, requests, 0, 0, 0, 0, 0, clientErrors, serverErrors);
    }

    void setServers(String state) {
        SERVERS.forEach(name -> serverStates.put(name, state));
    }
}
