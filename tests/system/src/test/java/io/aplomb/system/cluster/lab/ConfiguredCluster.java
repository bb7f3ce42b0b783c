package io.aplomb.system.cluster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.AdminSocket.Result;
import io.aplomb.testkit.LinearizabilityChecker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cluster whose configuration two {@link ConfigurationClient}s per machine continuously read and
 * change. Under any fault, their history must be linearizable, and in the end all machines must
 * have the same configuration versions.
 */
public final class ConfiguredCluster implements AutoCloseable {
    private static final int CLIENTS = 2;
    private static final Pattern LEADER = Pattern.compile("Current DC: (\\w+)");

    private final ClusterLab lab;
    private final String initial;
    private final LinearizabilityChecker history = new LinearizabilityChecker();
    private final List<ConfigurationClient> clients = new ArrayList<>();

    private ConfiguredCluster(ClusterLab lab) throws IOException {
        this.lab = lab;
        this.initial = read(lab.machines().getFirst());
        for (int i = 0; i < CLIENTS; i++) {
            for (LabMachine machine : lab.machines()) {
                clients.add(ConfigurationClient.start(machine, clients.size(), history));
            }
        }
    }

    /** Starts the clients on a running cluster of all machines. */
    public static ConfiguredCluster startClients(ClusterLab lab) throws Exception {
        LabMachine first = lab.machines().getFirst();
        must(first, "pcs", "cluster", "enable", "--all");
        // This tests consensus, so absent machines must not be fenced.
        lab.await("changes are accepted", () -> set(first, "stonith-enabled=false"));
        for (String property : Configuration.PROPERTIES) {
            must(first, "pcs", "property", "set", property + "=0", "--force");
        }
        return new ConfiguredCluster(lab);
    }

    private static boolean set(LabMachine machine, String property) throws IOException {
        return AdminSocket.of(machine).ask("pcs", "property", "set", property).succeeded();
    }

    private static String must(LabMachine machine, String... arguments) throws IOException {
        Result result = AdminSocket.of(machine).ask(arguments);
        assertThat(result.exitCode())
                .as("%s: %s: %s", machine.name(), String.join(" ", arguments), result.errors())
                .isZero();
        return result.output();
    }

    private static String read(LabMachine machine) throws IOException {
        return Configuration.in(must(machine, "pcs", "cluster", "cib")).toString();
    }

    /** Waits for a leader and returns its machine. */
    public LabMachine leader() throws Exception {
        List<LabMachine> found = new ArrayList<>();
        lab.await(
                "a leader is elected",
                () -> {
                    leaderNow().map(lab::machine).ifPresent(found::add);
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    private Optional<String> leaderNow() throws IOException {
        Matcher line = LEADER.matcher(must(lab.machines().getFirst(), "crm_mon", "-1"));
        return line.find() ? Optional.of(line.group(1)) : Optional.empty();
    }

    /** Returns all machines except one. */
    public List<LabMachine> others(LabMachine one) {
        return lab.machines().stream().filter(each -> each != one).toList();
    }

    /** Waits until the given machines together have accepted this many more changes. */
    public void awaitChanges(List<LabMachine> at, int more) throws Exception {
        awaitMore("changes are accepted", ConfigurationClient::changes, at, more);
    }

    /** Waits for one more successful read on each machine. */
    public void awaitReads() throws Exception {
        for (LabMachine machine : lab.machines()) {
            awaitMore("readings", ConfigurationClient::reads, List.of(machine), 1);
        }
    }

    /** Waits until a client on the machine finds the cluster unavailable. */
    public void awaitFailure(LabMachine at) throws Exception {
        awaitMore("the cluster does not answer", ConfigurationClient::failures, List.of(at), 1);
    }

    private void awaitMore(
            String description,
            ToIntFunction<ConfigurationClient> count,
            List<LabMachine> at,
            int more)
            throws Exception {
        int before = sum(count, at);
        List<String> names = at.stream().map(LabMachine::name).toList();
        lab.await(description + " at " + names, () -> sum(count, at) >= before + more);
    }

    private int sum(ToIntFunction<ConfigurationClient> count, List<LabMachine> at) {
        return clients.stream()
                .filter(client -> at.contains(client.machine()))
                .mapToInt(count)
                .sum();
    }

    /** Stops all clients and asserts that their history is linearizable. */
    public void assertLinearizable() throws Exception {
        close();
        for (LabMachine machine : lab.machines()) {
            long called = history.now();
            String last = read(machine);
            history.answered(
                    "end",
                    "configuration",
                    called,
                    new LinearizabilityChecker.Operation.Read(last));
        }
        System.out.printf(
                "%d operations, %d with unknown outcome%n", history.size(), history.unknowns());
        assertThat(history.violation(initial)).isEmpty();
        // The check is meaningful only if operations of each kind were accepted.
        List<LabMachine> all = lab.machines();
        assertThat(sum(ConfigurationClient::reads, all)).isGreaterThan(20);
        assertThat(sum(ConfigurationClient::propertySets, all)).isGreaterThan(5);
        assertThat(sum(ConfigurationClient::writes, all)).isGreaterThan(5);
        assertThat(sum(ConfigurationClient::compareAndSets, all)).isGreaterThan(5);
        for (LabMachine machine : all) {
            assertThat(versions(machine)).isEqualTo(versions(all.getFirst()));
        }
    }

    private static String versions(LabMachine machine) throws IOException {
        return must(machine, "pcs", "config", "history", "--output-format", "json");
    }

    /** Stops all clients. */
    @Override
    public void close() {
        clients.forEach(ConfigurationClient::stop);
        clients.forEach(ConfigurationClient::close);
    }
}
