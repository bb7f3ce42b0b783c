package io.aplomb.system.cluster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.machine.Signal;
import io.aplomb.lab.topology.FileSource;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import io.aplomb.lab.topology.MachinePlan.PlacedFile;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import io.aplomb.lab.topology.Topology;
import io.aplomb.linux.ProcessTable;
import io.aplomb.system.cluster.lab.AdminSocket.Result;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Polling.Probe;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lab of cluster machines and one client, with fault injection: crashes, freezes and network
 * partitions. The n-th machine has host number 10 + n on each network. The client has 200 on the
 * first network, and also hosts the power switch that {@code fence_lab} uses.
 */
public final class ClusterLab implements AutoCloseable {
    private static final String CLIENT = "client";
    private static final int CLIENT_NUMBER = 200;
    private static final int FIRST_NUMBER = 11;
    private static final int POWER_PORT = 623;
    private static final int LOG_TAIL_CHARACTERS = 6000;
    private static final int LOG_ERRORS = 3;
    private static final int POLL_MS = 100;

    /** Twice the longest wait that the cluster imposes, which is its daemon timeout of 30 s. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    private final Path directory;
    private final Path aplomb;
    private final Lab lab;
    private final Map<String, LabProcess> daemons = new ConcurrentHashMap<>();

    private final PowerSwitch power;

    private ClusterLab(Path directory, Path aplomb, Lab lab) throws IOException {
        this.directory = directory;
        this.aplomb = aplomb;
        this.lab = lab;
        ServerSocketChannel outlet = lab.machine(CLIENT).call(ServerSocketChannel::open);
        this.power = PowerSwitch.serve(outlet.bind(new InetSocketAddress(POWER_PORT)), this);
    }

    /**
     * Boots the machines without starting Aplomb.
     *
     * @param aplomb the launcher
     * @param names the machines' host names, which they can all resolve
     * @param networks the first three bytes of each network, such as {@code 192.168.1.}
     */
    public static ClusterLab boot(
            Path directory, Path aplomb, List<String> names, List<String> networks)
            throws Exception {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nft", "nsenter", "socat", "unshare")) {
            RequiredTool.path(tool);
        }
        List<MachinePlan> machines = new ArrayList<>();
        for (String name : names) {
            int number = FIRST_NUMBER + machines.size();
            machines.add(plan(name, addresses(networks, number), directory.resolve(name)));
        }
        machines.add(MachinePlan.of(CLIENT, addresses(networks.subList(0, 1), CLIENT_NUMBER)));
        Map<String, IpNetwork> lans = new LinkedHashMap<>();
        networks.forEach(each -> lans.put(each, IpNetwork.parse(each + "0/24")));
        Topology topology = new Topology("cluster", "", "", lans, machines, Map.of(), List.of());
        Settings settings =
                new Settings(directory, aplomb, List.of(LabScripts.directory()), _ -> {});
        ClusterLab lab = new ClusterLab(directory, aplomb, Lab.up(topology, settings));
        for (LabMachine machine : lab.machines()) {
            machine.setVariable("APLOMB_STATE", StateDisk.directory(machine).toString());
        }
        return lab;
    }

    private static Map<String, IpAddress> addresses(List<String> networks, int number) {
        Map<String, IpAddress> addresses = new LinkedHashMap<>();
        networks.forEach(each -> addresses.put(each, IpAddress.parse(each + number)));
        return addresses;
    }

    private static MachinePlan plan(String name, Map<String, IpAddress> addresses, Path disk) {
        // The shared token that provisioning would install, so that the machines trust each other.
        PlacedFile token = new PlacedFile("/etc/aplomb/token", new FileSource.Text("lab\n"));
        return new MachinePlan(
                name,
                "",
                addresses,
                List.of(token),
                List.of(),
                List.of(
                        // On a dedicated machine, Aplomb keeps this in /run, which a boot clears.
                        new ServicePlan(
                                "run",
                                "rm -rf " + disk.resolve("state/run"),
                                true,
                                Optional.empty()),
                        // Echo service for the clients, on all addresses.
                        new ServicePlan(
                                "echo",
                                "exec socat TCP4-LISTEN:7,fork,reuseaddr EXEC:cat",
                                false,
                                Optional.of(new Endpoint(Optional.empty(), 7)))),
                List.of(),
                true);
    }

    /** Starts the daemons, and makes all machines a cluster that starts at boot. */
    public void form(String name) throws Exception {
        startDaemons(machines());
        form(name, machines());
    }

    /** Makes machines whose daemons are running a cluster that starts at boot. */
    public void form(String name, List<LabMachine> nodes) throws Exception {
        LabMachine first = nodes.getFirst();
        StringBuilder setup = new StringBuilder("cluster setup " + name);
        nodes.forEach(each -> setup.append(" %s addr=%s".formatted(each.name(), each.address())));
        pcs(first, setup.toString());
        pcs(first, "cluster start --all --wait=60");
        pcs(first, "cluster enable --all");
    }

    public List<LabMachine> machines() {
        return lab.machines().stream().filter(each -> !each.name().equals(CLIENT)).toList();
    }

    public LabMachine machine(String name) {
        return lab.machine(name);
    }

    /** Returns the commands that the power switch received, such as {@code off n2}. */
    public List<String> powerCommands() {
        return power.commands();
    }

    /** Returns the directory that all machines share. */
    public Path shared() {
        return directory;
    }

    /** Opens an unconnected socket on the client machine. */
    SocketChannel clientChannel() throws IOException {
        return lab.machine(CLIENT).call(SocketChannel::open);
    }

    /** Starts receiving webhooks on a port of the client machine. */
    public HookReceiver receiveWebhooks(int port) throws IOException {
        ServerSocketChannel listener = lab.machine(CLIENT).call(ServerSocketChannel::open);
        return new HookReceiver(listener.bind(new InetSocketAddress(port)));
    }

    /** Runs Aplomb on a machine and waits for it to exit. */
    public ProgramResult run(LabMachine machine, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(aplomb.toString()));
        command.addAll(List.of(arguments));
        return machine.run(command);
    }

    /** Runs Aplomb on a machine, requires it to succeed, and returns its output. */
    public String runOrFail(LabMachine machine, String... arguments) throws IOException {
        ProgramResult outcome = run(machine, arguments);
        assertThat(outcome.exitCode())
                .as("%s: %s: %s", machine.name(), String.join(" ", arguments), outcome.output())
                .isZero();
        return outcome.output();
    }

    /**
     * Sends a pcs command to a machine's daemon from this process, which is much cheaper than
     * {@link #run}. Requires it to succeed, and returns its output.
     *
     * @param command the arguments, separated by spaces
     */
    public String pcs(LabMachine machine, String command) throws IOException {
        Result result = AdminSocket.of(machine).ask(("pcs " + command).split(" "));
        assertThat(result.exitCode())
                .as("%s: %s: %s", machine.name(), command, result.text())
                .isZero();
        return result.output();
    }

    /** Waits until the output of {@code pcs status} on a machine contains a text. */
    public void awaitStatus(LabMachine machine, String expected) throws Exception {
        await(
                "the status on %s contains '%s'".formatted(machine.name(), expected),
                () -> status(machine).contains(expected),
                () -> status(machine));
    }

    /** Returns the output of {@code pcs status} on a machine, or the reason why there is none. */
    public static String status(LabMachine machine) {
        try {
            return AdminSocket.of(machine).within(ClusterView.TIMEOUT).ask("pcs", "status").text();
        } catch (IOException unanswered) {
            return unanswered + "\n";
        }
    }

    /** Waits until a machine's daemon accepts commands. */
    public void awaitDaemon(LabMachine machine) throws Exception {
        await("the daemon of %s responds".formatted(machine.name()), () -> responds(machine));
    }

    private static boolean responds(LabMachine machine) {
        try {
            AdminSocket.of(machine).ask("pcs", "cluster", "status");
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Starts the daemons of the machines, and waits until they accept commands. */
    public void startDaemons(List<LabMachine> machines) throws Exception {
        for (LabMachine machine : machines) {
            startDaemon(machine);
        }
        for (LabMachine machine : machines) {
            awaitDaemon(machine);
        }
    }

    /** Ends a machine's daemon with a signal, and starts a new one as soon as it has exited. */
    public void restartDaemon(LabMachine machine, Signal signal) throws Exception {
        LabProcess old = daemon(machine);
        old.signal(signal);
        await("the daemon of %s exits".formatted(machine.name()), () -> !old.isAlive());
        startDaemon(machine);
    }

    /** Undoes the faults that a failed test left behind, so that the next test can use the lab. */
    public void repair() throws IOException {
        heal();
        for (LabMachine machine : machines()) {
            if (!machine.isOn()) {
                bootAgain(machine);
            } else if (!daemon(machine).isAlive()) {
                startDaemon(machine);
            }
            machine.signalAll(Signal.CONT);
        }
    }

    /** Sends SIGKILL to a machine's watchdog process. */
    public void killWatchdog(LabMachine machine) throws IOException {
        List<ProcessHandle> found = new ArrayList<>();
        for (long pid : machine.processes()) {
            ProcessTable.find((int) pid)
                    .filter(each -> each.commandLine().stream().anyMatch(ClusterLab::namesWatchdog))
                    .flatMap(_ -> ProcessHandle.of(pid))
                    .ifPresent(found::add);
        }
        assertThat(found).as("watchdog processes on %s", machine.name()).hasSize(1);
        found.getFirst().destroyForcibly();
    }

    private static boolean namesWatchdog(String argument) {
        return argument.equals("io.aplomb.daemon.watchdog.WatchdogMain");
    }

    /** Starts the daemon of a machine. */
    public LabProcess startDaemon(LabMachine machine) throws IOException {
        LabProcess daemon = machine.start(aplomb.toString(), "daemon");
        daemons.put(machine.name(), daemon);
        return daemon;
    }

    /** Returns a machine's most recently started daemon. */
    public LabProcess daemon(LabMachine machine) {
        return Objects.requireNonNull(daemons.get(machine.name()), machine.name());
    }

    /** Boots a powered-off machine and starts its daemon. */
    public void bootAgain(LabMachine machine) throws IOException {
        machine.boot();
        StateDisk.mountIfCreated(machine);
        startDaemon(machine);
    }

    /** Returns a machine's addresses as arguments for {@code cluster setup}. */
    static List<String> addressArguments(LabMachine machine) {
        return machine.networks().stream().map(each -> "addr=" + machine.address(each)).toList();
    }

    /** Disconnects a machine from all networks. */
    public void isolate(LabMachine machine) throws IOException {
        lab.isolate(machine);
    }

    /** Disconnects a machine from one network. */
    public void unplug(LabMachine machine, int network) throws IOException {
        lab.unplug(machine, network);
    }

    /**
     * Drops the frames from one machine to another on all networks. The reverse direction is
     * unaffected.
     */
    public void loseFrames(LabMachine from, LabMachine to) throws IOException {
        lab.dropFrames(from, to);
    }

    /** Drops a random share of the frames to and from a machine, whose links stay up. */
    public void dropShare(LabMachine machine, int percent) throws IOException {
        lab.dropShare(machine, percent);
    }

    /** Delays every frame to and from a machine. */
    public void slow(LabMachine machine, Duration delay) throws IOException {
        lab.slow(machine, delay);
    }

    /** Reconnects all machines and stops dropping and delaying frames. */
    public void heal() throws IOException {
        lab.heal();
    }

    /** Waits for a condition. Shows all logs on timeout. */
    public void await(String description, Probe probe) throws Exception {
        await(description, probe, () -> "");
    }

    /** Waits for a condition. Shows the details and all logs on timeout. */
    void await(String description, Probe probe, Supplier<String> details) throws Exception {
        Polling.await(description, WAIT_LIMIT, POLL_MS, probe, () -> details.get() + logs());
    }

    /** Returns the first errors and the tails of all logs, for diagnosing a failure. */
    public String logs() {
        StringBuilder errors = new StringBuilder();
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory, 2)) {
            for (Path file : (Iterable<Path>) files.sorted()::iterator) {
                if (file.toString().endsWith(".log")) {
                    String text = Files.readString(file);
                    Path name = directory.relativize(file);
                    text.lines()
                            .filter(line -> line.contains(" ERROR "))
                            .limit(LOG_ERRORS)
                            .forEach(line -> errors.append(name + ": " + line + "\n"));
                    int from = Math.max(0, text.length() - LOG_TAIL_CHARACTERS);
                    all.append("== ").append(name).append('\n');
                    all.append(text, from, text.length()).append('\n');
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return errors.append(all).toString();
    }

    /** Removes all machines and everything running on them. */
    @Override
    public void close() throws IOException {
        power.close();
        lab.close();
    }
}
