package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cluster under load, with resources that report when they are active: the group {@code web} with
 * an address and a marker, and two standalone markers. Clients use the address and a writer changes
 * the configuration continuously. After any fault, {@link #awaitHealthy} must succeed; it asserts
 * that no resource was ever active twice and that no accepted change was lost.
 */
public final class ClusterUnderLoad implements AutoCloseable {
    /** The address of the group. */
    public static final String ADDRESS = "192.168.1.100";

    private static final String WEB = "web-marker";
    private static final List<String> MARKERS = List.of(WEB, "one", "two");
    private static final int PAUSE_MS = 500;

    private final ClusterLab lab;
    private final MarkerLog log;
    private final AddressObserver address;
    private final ClientLoad clients;
    private final WriteLoad writes;

    private ClusterUnderLoad(ClusterLab lab, MarkerLog log) {
        this.lab = lab;
        this.log = log;
        this.address = AddressObserver.watch(lab, ADDRESS);
        this.clients = ClientLoad.start(lab, ADDRESS);
        this.writes = WriteLoad.start(lab);
    }

    /** Sets up a cluster of all machines, as a user would, and waits until it is healthy. */
    public static ClusterUnderLoad form(ClusterLab lab) throws Exception {
        List<String> setup = new ArrayList<>(List.of("cluster", "setup", "living"));
        for (LabMachine machine : lab.machines()) {
            LabProcess _ = lab.startDaemon(machine);
            Path socket = machine.directory().resolve("state/admin.sock");
            lab.await("daemon of " + machine.name(), () -> machine.hasFile(socket));
            setup.add(machine.name());
            setup.addAll(ClusterLab.addressArguments(machine));
        }
        LabMachine first = lab.machines().getFirst();
        runOrFail(lab, first, setup);
        runOrFail(lab, first, List.of("cluster", "start", "--all"));
        runOrFail(lab, first, List.of("cluster", "enable", "--all"));
        MarkerLog log = new MarkerLog(Files.createFile(lab.shared().resolve("markers")));
        for (String arguments : resources(log)) {
            runOrFail(lab, first, List.of(arguments.split(" ")));
        }
        ClusterUnderLoad cluster = new ClusterUnderLoad(lab, log);
        cluster.awaitHealthy();
        return cluster;
    }

    private static List<String> resources(MarkerLog log) {
        String marker = " ocf:aplomb:Marker %s op monitor interval=10s".formatted(log.parameter());
        return List.of(
                "property set stonith-enabled=false",
                "resource defaults update resource-stickiness=100",
                "resource create vip ocf:heartbeat:IPaddr2 ip=%s cidr_netmask=24".formatted(ADDRESS)
                        + " op monitor interval=10s --group web",
                "resource create " + WEB + marker + " --group web",
                "resource create one" + marker,
                // like a database: no other machine may start it while it is still stopping here
                "resource create two" + marker.replace(" op ", " stop_s=3 op "));
    }

    private static void runOrFail(ClusterLab lab, LabMachine machine, List<String> arguments)
            throws IOException {
        String _ = lab.runOrFail(machine, arguments.toArray(String[]::new));
    }

    public ClusterLab lab() {
        return lab;
    }

    /** Returns the machine that holds the address and the group. */
    public LabMachine holder() throws Exception {
        for (LabMachine machine : lab.machines()) {
            if (machine.holds(ADDRESS)) {
                return machine;
            }
        }
        throw new AssertionError("no machine holds " + ADDRESS + "\n" + lab.logs());
    }

    /** Returns all machines except one. */
    public List<LabMachine> others(LabMachine one) {
        return lab.machines().stream().filter(each -> each != one).toList();
    }

    /** Waits until the group runs on a different machine and clients get responses. */
    public void awaitTakeover(LabMachine from) throws Exception {
        int logPosition = log.length();
        lab.await(
                "the group runs elsewhere than on " + from.name(),
                () -> {
                    Optional<String> now = log.activeSince(logPosition, WEB);
                    return now.isPresent() && !now.get().equals(from.name());
                });
        awaitResponses();
    }

    private void awaitResponses() throws Exception {
        long answered = clients.responses();
        lab.await("clients are answered", () -> clients.responses() > answered + 10);
    }

    /**
     * Waits until all machines are online, every resource is active, clients get responses and
     * changes are accepted. Then asserts that no resource was ever active twice, and that every
     * machine's configuration has all accepted changes.
     */
    public void awaitHealthy() throws Exception {
        String online =
                lab.machines().stream()
                        .map(LabMachine::name)
                        .collect(Collectors.joining(" ", "Online: [ ", " ]"));
        for (LabMachine machine : lab.machines()) {
            Polling.await(
                    "%s says %s".formatted(machine.name(), online),
                    PAUSE_MS,
                    () -> lab.run(machine, "status").output().contains(online),
                    () -> diagnostics(machine));
        }
        int logPosition = log.length();
        for (String marker : MARKERS) {
            lab.await(
                    marker + " is active", () -> log.activeSince(logPosition, marker).isPresent());
        }
        awaitResponses();
        awaitChanges(1);
        assertNeverTwice();
        assertNothingLost();
    }

    /** Waits until this many more changes have been accepted. */
    public void awaitChanges(int more) throws Exception {
        int written = writes.count();
        lab.await(more + " changes are accepted", () -> writes.count() >= written + more);
    }

    private String diagnostics(LabMachine machine) {
        try {
            return lab.run(machine, "status").output() + lab.logs();
        } catch (IOException unanswered) {
            return unanswered + lab.logs();
        }
    }

    /** Asserts that address and markers were never active on two machines at once. */
    public void assertNeverTwice() throws IOException {
        for (String marker : MARKERS) {
            assertThat(log.violations(marker)).isEmpty();
        }
        assertThat(address.violations()).as(ADDRESS).isEmpty();
    }

    private void assertNothingLost() throws Exception {
        for (LabMachine machine : lab.machines()) {
            // Only changes accepted before the query count.
            var missing = writes.missingIn("");
            String configuration = lab.runOrFail(machine, "cluster", "cib");
            missing.retainAll(writes.missingIn(configuration));
            assertThat(missing).as("accepted and not on %s", machine.name()).isEmpty();
        }
    }

    /** Describes the longest outages of clients and resources since {@link #resetGaps}. */
    public String gaps() throws IOException {
        return "address absent %d ms, no answer %d ms, marker absent %.2f s"
                .formatted(
                        address.longestGap().toMillis(),
                        clients.longestGap().toMillis(),
                        log.longestGapS(WEB));
    }

    /** Resets the recorded outages. */
    public void resetGaps() {
        address.resetGaps();
        clients.resetGaps();
    }

    @Override
    public void close() {
        writes.close();
        clients.close();
        address.close();
    }
}
