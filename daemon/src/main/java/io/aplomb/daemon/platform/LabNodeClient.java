package io.aplomb.daemon.platform;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reaches lab machines through their file systems, each by its own daemon. This includes machines
 * outside the cluster, which load balancers often are.
 */
final class LabNodeClient implements NodeClient {

    /** Keeps a suspended machine from delaying the others. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<List<LabNodeView>> machines;
    private final LabEventSource events;

    /** The last known status of the machines outside the cluster. */
    private final Map<String, MachineStatus> outside = new LinkedHashMap<>();

    /** The machine whose daemon reports on the cluster; empty if there is none. */
    private String contactNode = "";

    private List<String> members = List.of();

    LabNodeClient(Supplier<List<LabNodeView>> machines, LabEventSource events) {
        this.machines = machines;
        this.events = events;
    }

    @Override
    public synchronized Optional<PlatformSnapshot> snapshot() throws IOException {
        List<LabNodeView> running = running();
        // All cluster members report the same status, so one is enough.
        Predicate<LabNodeView> first =
                each -> each.name().equals(contactNode) || !members.contains(each.name());
        List<PlatformSnapshot> responses = new ArrayList<>(snapshots(running, first));
        if (responses.stream().noneMatch(LabNodeClient::hasQuorum)) {
            responses.addAll(snapshots(running, first.negate()));
        }
        Optional<PlatformSnapshot> cluster =
                responses.stream()
                        .filter(snapshot -> snapshot.cluster() != null)
                        .max(Comparator.comparing(LabNodeClient::hasQuorum));
        contactNode = cluster.map(PlatformSnapshot::self).orElse("");
        List<MachineStatus> all =
                new ArrayList<>(cluster.map(PlatformSnapshot::machines).orElse(List.of()));
        members = all.stream().map(MachineStatus::name).toList();
        outside.replaceAll((_, status) -> status.asUnreachable());
        responses.stream()
                .filter(snapshot -> snapshot.cluster() == null)
                .flatMap(snapshot -> snapshot.machines().stream())
                .forEach(status -> outside.put(status.name(), status));
        outside.keySet().removeAll(members);
        all.addAll(outside.values());
        return Optional.of(
                new PlatformSnapshot(
                        System.currentTimeMillis(),
                        cluster.map(PlatformSnapshot::name).orElse(""),
                        contactNode,
                        cluster.map(PlatformSnapshot::cluster).orElse(null),
                        all));
    }

    private static boolean hasQuorum(PlatformSnapshot snapshot) {
        ClusterOverview cluster = snapshot.cluster();
        return cluster != null && cluster.quorum();
    }

    private List<LabNodeView> running() {
        return machines.get().stream().filter(LabNodeView::hasDaemon).toList();
    }

    private static List<PlatformSnapshot> snapshots(
            List<LabNodeView> machines, Predicate<LabNodeView> filter) {
        List<Callable<Optional<PlatformSnapshot>>> calls = new ArrayList<>();
        machines.stream()
                .filter(filter)
                .forEach(machine -> calls.add(() -> machine.client().snapshot()));
        return ParallelCalls.invokeAll(calls, STATUS_TIMEOUT).stream()
                .flatMap(Optional::stream)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public Optional<String> events() throws IOException {
        return Optional.of(EventHistory.lines(events.directories()));
    }

    @Override
    public String send(String machine, Call call) throws IOException {
        return client(machine)
                .orElseThrow(() -> CallFailedException.unavailable(machine + " is off"))
                .send(machine, call);
    }

    private Optional<NodeClient> client(String machine) {
        return running().stream()
                .filter(each -> each.name().equals(machine))
                .map(LabNodeView::client)
                .findFirst();
    }

    @Override
    public BufferingCaller.CommandResult pcs(List<String> arguments, String author)
            throws IOException {
        String contact;
        synchronized (this) {
            contact = contactNode;
        }
        return client(contact)
                .orElseThrow(() -> new IOException("no cluster daemon answers"))
                .pcs(arguments, author);
    }
}
