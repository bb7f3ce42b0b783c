package io.aplomb.console.api;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.NodePart;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.MachinePart.VirtualIpPart;
import io.aplomb.api.platform.Picture;
import io.aplomb.api.platform.ProxyPart;
import io.aplomb.api.platform.ProxyPart.BackendPart;
import io.aplomb.api.platform.ProxyPart.ServerPart;
import io.aplomb.base.Suggestions;
import io.aplomb.console.http.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates names against a platform snapshot, and suggests the closest match for an unknown one. */
final class Names {

    private final Picture picture;

    Names(Picture picture) {
        this.picture = picture;
    }

    void machine(String name) throws RefusedException {
        check("machine", name, picture.machines().stream().map(MachinePart::name));
    }

    void node(String name) throws RefusedException {
        check("node", name, ofCluster(cluster -> cluster.nodes().stream().map(NodePart::name)));
    }

    /** Checks the name of a resource, group or clone. */
    void resource(String id) throws RefusedException {
        check(
                "resource",
                id,
                ofCluster(
                        cluster ->
                                cluster.resources().stream()
                                        .flatMap(part -> Stream.of(part.id(), part.group()))));
    }

    void virtualIp(String name) throws RefusedException {
        check(
                "virtual address",
                name,
                picture.machines().stream()
                        .flatMap(machine -> machine.virtualIps().stream())
                        .map(VirtualIpPart::name));
    }

    /** Returns the backends of that name on the given machine, or on all machines. */
    List<BackendPart> backend(Optional<String> machine, String backend) throws RefusedException {
        if (machine.isPresent()) {
            machine(machine.get());
        }
        List<BackendPart> backends =
                picture.machines().stream()
                        .filter(part -> machine.isEmpty() || machine.get().equals(part.name()))
                        .flatMap(part -> part.proxies().stream())
                        .map(ProxyPart::backends)
                        .flatMap(List::stream)
                        .toList();
        check("backend", backend, backends.stream().map(BackendPart::name));
        return backends.stream().filter(part -> part.name().equals(backend)).toList();
    }

    /** Checks that a backend has the server on the given machine, or on any machine. */
    void server(Optional<String> machine, String backend, String server) throws RefusedException {
        check(
                "server in " + backend,
                server,
                backend(machine, backend).stream()
                        .flatMap(part -> part.servers().stream())
                        .map(ServerPart::name));
    }

    void monitor(String group, String service) throws RefusedException {
        List<MonitorPart> monitors =
                picture.machines().stream().flatMap(part -> part.monitors().stream()).toList();
        check("group", group, monitors.stream().map(MonitorPart::group));
        check(
                "service of " + group,
                service,
                monitors.stream()
                        .filter(part -> part.group().equals(group))
                        .map(MonitorPart::service));
    }

    private Stream<String> ofCluster(Function<ClusterPart, Stream<String>> names) {
        ClusterPart cluster = picture.cluster();
        return cluster == null ? Stream.empty() : names.apply(cluster);
    }

    /** Rejects a name that is not among the known ones with status 404. */
    static void check(String what, String name, Stream<String> known) throws RefusedException {
        TreeSet<String> names = new TreeSet<>();
        known.filter(other -> !other.isEmpty()).forEach(names::add);
        if (!names.contains(name)) {
            throw new RefusedException(
                    RefusedException.NOT_FOUND,
                    "There is no " + what + " '" + name + "'.",
                    names.isEmpty()
                            ? "None is configured."
                            : Suggestions.nearest(name, names)
                                    .map(near -> "Did you mean '" + near + "'?")
                                    .orElse(""));
        }
    }
}
