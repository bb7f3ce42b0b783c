package io.aplomb.lab.machine;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.loopback.LoopbackRewriter;
import io.aplomb.lab.net.BridgeNetworks;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated machine that can boot, run programs and lose power; its directory persists across
 * boots. It has its own network, mount, PID and UTS namespaces or, where those are denied, loopback
 * addresses and a marker on its processes. Thread-safe.
 */
public final class LabMachine {
    /** Generous even for a busy host; only failures take this long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String STANDARD_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Overridden so that a machine does not see the host's labs. */
    private static final String LABS = "APLOMB_LABS";

    private static final String JAVA_OPTIONS = "APLOMB_JAVA_OPTS";

    private static final String OWN_LABS = "/var/lib/aplomb/labs";

    private final String name;
    private final int number;
    private final Path directory;
    private final List<String> addresses;
    private final Sandbox sandbox;
    private final Map<String, String> environment = new ConcurrentHashMap<>();

    /** The live processes that entered the machine to start a program. */
    private final List<Process> launchers = new CopyOnWriteArrayList<>();

    private final AtomicInteger runs = new AtomicInteger();
    private final LabServices services = new LabServices(this);
    private volatile long init;
    private volatile boolean frozen;
    private volatile OptionalLong resumedNs = OptionalLong.empty();
    private volatile Optional<MachineDisk> disk = Optional.empty();

    /**
     * Creates a powered-off machine.
     *
     * @param number unique among the machines on these cables
     * @param directory its disk: written files go to {@code root}, with logs beside it
     * @param layers directories whose {@code etc}, {@code usr} and so on are overlaid on the host's
     * @param addresses one per network, with prefix length; an empty string if it is not on that
     *     network
     */
    public LabMachine(
            String name,
            int number,
            Path directory,
            List<Path> layers,
            BridgeNetworks cables,
            List<String> addresses) {
        this(
                name,
                number,
                directory,
                addresses,
                new NamespaceSandbox(name, number, directory, layers, cables, addresses));
        setVariable("PATH", path(STANDARD_PATH));
        setVariable(LABS, OWN_LABS);
        NamespaceSandbox.movedJdk().ifPresent(home -> setVariable("JAVA_HOME", home));
        // Do not inherit the runtime directory of the user who runs the lab.
        setVariable("APLOMB_RUN", "");
    }

    private LabMachine(
            String name, int number, Path directory, List<String> addresses, Sandbox sandbox) {
        this.name = name;
        this.number = number;
        this.directory = directory;
        this.addresses = List.copyOf(addresses);
        this.sandbox = sandbox;
        setVariable(JAVA_OPTIONS, javaOptions());
    }

    /**
     * Disables the C2 compiler, which would saturate the host when many JVMs start at once. A
     * benchmark sets {@code APLOMB_LAB_JAVA_OPTS} to nothing, for the options of a real machine.
     */
    private static String javaOptions() {
        return System.getenv().getOrDefault("APLOMB_LAB_JAVA_OPTS", "-XX:TieredStopAtLevel=1")
                + " "
                + System.getenv().getOrDefault(JAVA_OPTIONS, "");
    }

    /**
     * Creates a powered-off machine that uses loopback addresses.
     *
     * @param text rewrites its files and commands
     * @param addresses as for the constructor, but loopback addresses
     */
    public static LabMachine onLoopback(
            String name,
            int number,
            Path directory,
            LoopbackRewriter text,
            List<String> addresses) {
        String address = addresses.stream().filter(each -> !each.isEmpty()).findFirst().orElse("/");
        Sandbox sandbox =
                new LoopbackSandbox(
                        name, directory, text, address.substring(0, address.indexOf('/')));
        LabMachine machine = new LabMachine(name, number, directory, addresses, sandbox);
        Path root = directory.resolve("root");
        machine.setVariable("PATH", path(root + "/usr/local/bin:" + STANDARD_PATH));
        machine.setVariable(LABS, root + OWN_LABS);
        machine.setVariable("APLOMB_NODE", name);
        machine.setVariable("APLOMB_EVENTS", root + "/var/lib/aplomb/events");
        return machine;
    }

    private static String path(String first) {
        return first + ":" + System.getenv().getOrDefault("PATH", "");
    }

    public String name() {
        return name;
    }

    /** Returns the number that identifies the machine on the cables. */
    public int number() {
        return number;
    }

    /** Returns its address on the first network, without the prefix length. */
    public String address() {
        return address(networks().getFirst());
    }

    /** Returns its address on a network, without the prefix length. */
    public String address(int network) {
        String address = addresses.get(network);
        return address.substring(0, address.indexOf('/'));
    }

    /** Returns the numbers of the networks that it is attached to. */
    public List<Integer> networks() {
        List<Integer> result = new ArrayList<>();
        for (int network = 0; network < addresses.size(); network++) {
            if (!addresses.get(network).isEmpty()) {
                result.add(network);
            }
        }
        return result;
    }

    /** Returns the directory that holds its disk and persists across boots. */
    public Path directory() {
        return directory;
    }

    /** Gives a machine with namespaces its own disk, before its first boot. */
    public void addDisk() throws IOException {
        MachineDisk added = new MachineDisk(this);
        added.format();
        disk = Optional.of(added);
    }

    /** Returns its own disk; empty if it writes to the host's file system. */
    public Optional<MachineDisk> disk() {
        return disk;
    }

    /** Returns the directory with the files that it has written, as its programs see that. */
    public Path writtenFiles() {
        return disk.map(MachineDisk::files).orElse(directory.resolve("root"));
    }

    /** Sets an environment variable for all programs started from now on. */
    public void setVariable(String variable, String value) {
        environment.put(variable, value);
    }

    /** Adds a JVM option, which has no spaces, for all of Aplomb's programs started from now on. */
    public void addJavaOption(String option) {
        environment.merge(JAVA_OPTIONS, option, (earlier, added) -> earlier + " " + added);
    }

    public boolean isOn() {
        return init != 0;
    }

    /** Returns whether {@link #signalAll} has suspended the machine. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Returns whether it is suspended, or was resumed less than some time ago. */
    public boolean wasFrozenWithin(Duration period) {
        return frozen
                || resumedNs.stream().anyMatch(ns -> System.nanoTime() - ns < period.toNanos());
    }

    /** Returns the host PID of its init process, or 0 while it is off. */
    public long init() {
        return init;
    }

    /**
     * Boots the machine and returns once its addresses are configured and its services started.
     *
     * @throws IOException with the boot output, if booting fails
     */
    public synchronized void boot() throws IOException {
        Files.createDirectories(directory);
        init = sandbox.open();
        if (disk.isPresent()) {
            disk.get().attach();
        }
        services.startAll();
    }

    /** Returns the services that the machine starts at boot. */
    public LabServices services() {
        return services;
    }

    /**
     * Simulates a power failure: nothing more is sent, and all processes are killed. Unsynced
     * writes are lost only if the machine has its own {@link #disk}.
     */
    public synchronized void powerOff() throws IOException {
        if (disk.isPresent() && isOn()) {
            // No program may see the errors of the stopped file system.
            signalAll(Signal.STOP);
            disk.get().losePower();
        }
        sandbox.unplug();
        terminate();
    }

    /** Stops the services in order, and turns the machine off without losing any write. */
    public void shutDown() throws IOException {
        services.stopAll();
        sandbox.unplug();
        terminate();
    }

    /** Kills all processes and waits until they have exited. */
    public synchronized void terminate() throws IOException {
        if (disk.isPresent()) {
            disk.get().detach();
        }
        List<Long> entering = enteringProcesses();
        boolean suspended = frozen || entering.stream().anyMatch(LabProcess::isStopped);
        if (suspended && sandbox.entersByChild()) {
            // The namespace ends only when the suspended launchers have reaped their children.
            Signal.KILL.send(processes());
            Signal.CONT.send(entering);
        }
        init = 0;
        frozen = false;
        sandbox.close();
        for (Process launcher : launchers) {
            // It may have been suspended along with its child and would never exit.
            launcher.destroyForcibly();
            awaitExit(name, launcher);
        }
        launchers.clear();
    }

    /** Returns the launchers, and the processes of {@code lab exec}, which other programs start. */
    private List<Long> enteringProcesses() throws IOException {
        List<Long> inside = isOn() ? processes() : List.of();
        Stream<ProcessHandle> parents =
                inside.stream()
                        .flatMap(pid ->
                                ProcessHandle.of(pid).flatMap(ProcessHandle::parent).stream());
        return Stream.concat(launchers.stream().map(Process::toHandle), parents)
                .filter(ProcessHandle::isAlive)
                .map(ProcessHandle::pid)
                .filter(pid -> !inside.contains(pid))
                .distinct()
                .toList();
    }

    static void awaitExit(String name, Process process) throws IOException {
        if (!LabProcess.waitFor(process, TIMEOUT)) {
            throw new IOException(name + " does not exit");
        }
    }

    /** Runs a task whose sockets belong to the machine, and waits for its result. */
    public <T> T call(Callable<T> work) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        return sandbox.call(work);
    }

    /** Sends a signal to all processes except init. SIGSTOP freezes the machine. */
    public void signalAll(Signal signal) throws IOException {
        if (frozen) {
            resumedNs = OptionalLong.of(System.nanoTime());
        }
        frozen = signal == Signal.STOP;
        // Newest first, so that no parent wakes up because of its child.
        signal.send(processes().reversed());
        if (signal == Signal.CONT) {
            // nsenter stops itself when its child is stopped.
            signal.send(launchers.stream().filter(Process::isAlive).map(Process::pid).toList());
        }
    }

    /** Returns the host PIDs of all processes except init, oldest first. */
    public List<Long> processes() throws IOException {
        return sandbox.processes();
    }

    /** Runs a program to completion. */
    public ProgramResult run(String... arguments) throws IOException {
        return run(List.of(arguments));
    }

    /** Runs a program to completion, killing it after two minutes. */
    public ProgramResult run(List<String> arguments) throws IOException {
        return run(arguments, TIMEOUT);
    }

    /** Runs a program to completion, killing it after a time. */
    public ProgramResult run(List<String> arguments, Duration limit) throws IOException {
        Path output = Files.createTempFile(directory, "run", ".out");
        try {
            LabProcess process = start(arguments, output);
            if (!process.waitFor(limit)) {
                process.killAll();
                return new ProgramResult(-1, Files.readString(output));
            }
            return new ProgramResult(process.exitCode().orElse(-1), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }

    /**
     * Runs a program that must succeed.
     *
     * @return its output
     * @throws IOException with its output, if it fails
     */
    public String runChecked(String... arguments) throws IOException {
        ProgramResult outcome = run(arguments);
        if (outcome.exitCode() != 0) {
            throw new IOException(
                    "%s: %s: %s".formatted(name, String.join(" ", arguments), outcome.output()));
        }
        return outcome.output();
    }

    /** Starts a background program that logs to a new file in the machine's directory. */
    public LabProcess start(String... arguments) throws IOException {
        Path program = Objects.requireNonNull(Path.of(arguments[0]).getFileName());
        Path log = directory.resolve("%s-%d.log".formatted(program, runs.incrementAndGet()));
        return start(List.of(arguments), log);
    }

    /** Starts a background program and appends its output to a file. */
    public LabProcess start(List<String> arguments, Path log) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        List<String> command = new ArrayList<>(enterCommand(List.of()));
        // Give it its own session, like a service.
        command.add("setsid");
        command.addAll(adaptArguments(arguments));
        Process launcher =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        launchers.removeIf(each -> !each.isAlive());
        launchers.add(launcher);
        return new LabProcess(launcher, sandbox.entersByChild(), log);
    }

    /**
     * Returns the command prefix that enters the machine, to be followed by a program's adapted
     * arguments.
     *
     * @param options additional nsenter(1) options
     */
    public List<String> enterCommand(List<String> options) {
        List<String> command = new ArrayList<>(sandbox.enterCommand(options));
        if (!command.getFirst().equals("env")) {
            command.add("env");
        }
        environment.forEach((variable, value) -> command.add(variable + "=" + value));
        return command;
    }

    /** Adapts a program's arguments to the machine. */
    public List<String> adaptArguments(List<String> arguments) {
        return sandbox.adaptArguments(arguments);
    }

    /** Returns whether a file exists on the machine, including on its private mounts. */
    public boolean hasFile(Path file) {
        return Files.exists(file(file));
    }

    /** Translates a path on the machine, which is on, to one that this process can access. */
    public Path file(Path path) {
        return sandbox.file(path);
    }

    /**
     * Returns the addresses of all its interfaces, including those that are down.
     *
     * @throws IOException if the machine is off
     */
    public Set<IpAddress> addresses() throws IOException {
        return call(() -> {
            try (Network network = Network.open()) {
                return network.addresses().stream()
                        .map(each -> each.address().ip())
                        .collect(Collectors.toUnmodifiableSet());
            }
        });
    }

    /** Returns whether an IPv4 address is local to the machine and in use. */
    public boolean holds(String address) throws IOException {
        return sandbox.holds(address);
    }
}
