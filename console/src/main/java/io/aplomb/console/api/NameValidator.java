package io.aplomb.console.api;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.MachineStatus.MonitorStatus;
import io.aplomb.api.platform.MachineStatus.VirtualIpStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.base.Suggestions;
import io.aplomb.console.http.HttpStatusException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Validates names against a platform snapshot, and suggests the closest match for an unknown one.
 */
final class NameValidator {

    private final PlatformSnapshot snapshot;

    NameValidator(PlatformSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    void machine(String name) throws HttpStatusException {
        check("machine", name, snapshot.machines().stream().map(MachineStatus::name));
    }

    void node(String name) throws HttpStatusException {
        check("node", name, ofCluster(cluster -> cluster.nodes().stream().map(NodeStatus::name)));
    }

    /** Checks the name of a resource, group or clone. */
    void resource(String id) throws HttpStatusException {
        check(
                "resource",
                id,
                ofCluster(cluster ->
                        cluster.resources().stream()
                                .flatMap(part -> Stream.of(part.id(), part.group()))));
    }

    /** Checks that a replica set has a server on a node. */
    void member(String database, String node) throws HttpStatusException {
        check(
                "database",
                database,
                ofCluster(cluster -> cluster.databases().stream().map(DatabaseStatus::name)));
        check(
                "node",
                node,
                ofCluster(cluster ->
                        cluster.databases().stream()
                                .filter(each -> each.name().equals(database))
                                .flatMap(each -> each.members().stream())
                                .map(DatabaseStatus.DatabaseMember::node)));
    }

    void backup(String job) throws HttpStatusException {
        check(
                "backup job",
                job,
                ofCluster(cluster -> cluster.backups().stream().map(BackupStatus::name)));
    }

    void virtualIp(String name) throws HttpStatusException {
        check(
                "virtual address",
                name,
                snapshot.machines().stream()
                        .flatMap(machine -> machine.virtualIps().stream())
                        .map(VirtualIpStatus::name));
    }

    /** Returns the backends of that name on the given machine, or on all machines. */
    List<BackendStatus> backend(Optional<String> machine, String backend)
            throws HttpStatusException {
        if (machine.isPresent()) {
            machine(machine.get());
        }
        List<BackendStatus> backends =
                snapshot.machines().stream()
                        .filter(part -> machine.isEmpty() || machine.get().equals(part.name()))
                        .flatMap(part -> part.proxies().stream())
                        .map(ProxyStatus::backends)
                        .flatMap(List::stream)
                        .toList();
        check("backend", backend, backends.stream().map(BackendStatus::name));
        return backends.stream().filter(part -> part.name().equals(backend)).toList();
    }

    /** Checks that a backend has the server on the given machine, or on any machine. */
    void server(Optional<String> machine, String backend, String server)
            throws HttpStatusException {
        check(
                "server in " + backend,
                server,
                backend(machine, backend).stream()
                        .flatMap(part -> part.servers().stream())
                        .map(ServerStatus::name));
    }

    void monitor(String group, String service) throws HttpStatusException {
        List<MonitorStatus> monitors =
                snapshot.machines().stream().flatMap(part -> part.monitors().stream()).toList();
        check("group", group, monitors.stream().map(MonitorStatus::group));
        check(
                "service of " + group,
                service,
                monitors.stream()
                        .filter(part -> part.group().equals(group))
                        .map(MonitorStatus::service));
    }

    private Stream<String> ofCluster(Function<ClusterOverview, Stream<String>> names) {
        ClusterOverview cluster = snapshot.cluster();
        return cluster == null ? Stream.empty() : names.apply(cluster);
    }

    /** Rejects a name that is not among the known ones with status 404. */
    static void check(String kind, String name, Stream<String> known) throws HttpStatusException {
        TreeSet<String> names = new TreeSet<>();
        known.filter(other -> !other.isEmpty()).forEach(names::add);
        if (!names.contains(name)) {
            throw new HttpStatusException(
                    HttpStatusException.NOT_FOUND,
                    "There is no " + kind + " '" + name + "'.",
                    names.isEmpty()
                            ? "None is configured."
                            : Suggestions.nearest(name, names)
                                    .map(near -> "Did you mean '" + near + "'?")
                                    .orElse(""));
        }
    }
}
