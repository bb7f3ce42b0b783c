package io.aplomb.lab.machine;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.loopback.MachineText;
import io.aplomb.lab.net.Cables;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A simulated machine that can boot, run programs and lose power; its directory persists across boots. It has its own network, mount, PID and UTS namespaces or, where those are denied, loopback addresses and a marker on its processes. Thread-safe. */
public final class LabMachine {
    /** Generous even for a busy host; only failures take this long. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String STANDARD_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Overridden so that a machine does not see the host's labs. */
    private static final String LABS = "APLOMB_LABS";

    private static final String JAVA_OPTIONS = "APLOMB_JAVA_OPTS";

    private static final String OWN_LABS = "/var/lib/aplomb/labs";

    private final String name;
    private final int number;
    private final Path folder;
    private final List<String> addresses;
    private final Housing housing;
    private final Map<String, String> environment = new ConcurrentHashMap<>();

    /** The live processes that entered the machine to start a program. */
    private final List<Process> entries = new CopyOnWriteArrayList<>();

    private final AtomicInteger runs = new AtomicInteger();
    private final Services services = new Services(this);
    private volatile long init;
    private volatile boolean frozen;

    /** Creates a powered-off machine. @param number unique among the machines on these cables @param folder its disk: written files go to {@code root}, with logs beside it @param layers directories whose {@code etc}, {@code usr} and so on are overlaid on the host's @param addresses one per network, with prefix length; an empty string if it is not on that network */
    public LabMachine(
            String name,
            int number,
            Path folder,
            List<Path> layers,
            Cables cables,
            List<String> addresses) {
        this(
                name,
                number,
                folder,
                addresses,
                new NamespaceHousing(name, number, folder, layers, cables, addresses));
        setVariable("PATH", path(STANDARD_PATH));
        setVariable(LABS, OWN_LABS);
        // Do not inherit the runtime directory of the user who runs the lab.
        setVariable("APLOMB_RUN", "");
    }

    private LabMachine(
            String name, int number, Path folder, List<String> addresses, Housing housing) {
        this.name = name;
        this.number = number;
        this.folder = folder;
        this.addresses = List.copyOf(addresses);
        this.housing = housing;
        setVariable(JAVA_OPTIONS, javaOptions());
    }

    /** Disables the C2 compiler, which would saturate the host when many JVMs start at once. */
    private static String javaOptions() {
        return "-XX:TieredStopAtLevel=1 " + System.getenv().getOrDefault(JAVA_OPTIONS, "");
    }

    /** Creates a powered-off machine that uses loopback addresses. @param text rewrites its files and commands @param addresses as for the constructor, but loopback addresses */
    public static LabMachine onLoopback(
            String name, int number, Path folder, MachineText text, List<String> addresses) {
        String address = addresses.stream().filter(each -> !each.isEmpty()).findFirst().orElse("/");
        Housing housing =
                new LoopbackHousing(name, folder, text, address.substring(0, address.indexOf('/')));
        LabMachine machine = new LabMachine(name, number, folder, addresses, housing);
        Path root = folder.resolve("root");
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
        return address(0);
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
    public Path folder() {
        return folder;
    }

    /** Sets an environment variable for all programs started from now on. */
    public void setVariable(String variable, String value) {
        environment.put(variable, value);
    }

    public boolean isOn() {
        return init != 0;
    }

    /** Returns whether {@link #signalAll} has suspended the machine. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Returns the host PID of its init process, or 0 while it is off. */
    public long init() {
        return init;
    }

    /** Boots the machine and returns once its addresses are configured and its services started. @throws IOException with the boot output, if booting fails */
    public synchronized void boot() throws IOException {
        Files.createDirectories(folder);
        init = housing.open();
        services.startAll();
    }

    /** Returns the services that the machine starts at boot. */
    public Services services() {
        return services;
    }

    /** Simulates a power failure: nothing more is sent, and all processes are killed. */
    public synchronized void powerOff() throws IOException {
        housing.unplug();
        end();
    }

    /** Kills all processes and waits until they have exited. */
    public synchronized void end() throws IOException {
        init = 0;
        frozen = false;
        housing.close();
        for (Process entry : entries) {
            // It may have been suspended along with its child and would never exit.
            entry.destroyForcibly();
            awaitEnd(name, entry);
        }
        entries.clear();
    }

    static void awaitEnd(String name, Process process) throws IOException {
        if (!LabProcess.ends(process, LIMIT)) {
            throw new IOException(name + " does not exit");
        }
    }

    /** Runs a task whose sockets belong to the machine, and waits for its result. */
    public <T> T call(Callable<T> work) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        return housing.call(work);
    }

    /** Sends a signal to all processes except init. SIGSTOP freezes the machine. */
    public void signalAll(Signal signal) throws IOException {
        frozen = signal == Signal.STOP;
        // Newest first, so that no parent wakes up because of its child.
        signal.send(processes().reversed());
        if (signal == Signal.CONT) {
            // nsenter stops itself when its child is stopped.
            signal.send(entries.stream().filter(Process::isAlive).map(Process::pid).toList());
        }
    }

    /** Returns the host PIDs of all processes except init, oldest first. */
    public List<Long> processes() throws IOException {
        return housing.processes();
    }

    /** Runs a program to completion. */
    public Outcome run(String... words) throws IOException {
        return run(List.of(words));
    }

    /** Runs a program to completion, killing it after two minutes. */
    public Outcome run(List<String> words) throws IOException {
        Path output = Files.createTempFile(folder, "run", ".out");
        try {
            LabProcess process = start(words, output);
            if (!process.ends(LIMIT)) {
                process.killAll();
                return new Outcome(-1, Files.readString(output));
            }
            return new Outcome(process.exitCode().orElse(-1), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }

    /** Runs a program that must succeed. @return its output @throws IOException with its output, if it fails */
    public String must(String... words) throws IOException {
        Outcome outcome = run(words);
        if (outcome.exitCode() != 0) {
            throw new IOException(
                    "%s: %s: %s".formatted(name, String.join(" ", words), outcome.output()));
        }
        return outcome.output();
    }

    /** Starts a background program that logs to a new file in the machine's directory. */
    public LabProcess start(String... words) throws IOException {
        Path program = Objects.requireNonNull(Path.of(words[0]).getFileName());
        Path log = folder.resolve("%s-%d.log".formatted(program, runs.incrementAndGet()));
        return start(List.of(words), log);
    }

    /** Starts a background program and appends its output to a file. */
    public LabProcess start(List<String> words, Path log) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        List<String> command = new ArrayList<>(entering(List.of()));
        // Give it its own session, like a service.
        command.add("setsid");
        command.addAll(words(words));
        Process entry =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        entries.removeIf(each -> !each.isAlive());
        entries.add(entry);
        return new LabProcess(entry, housing.entersByChild(), log);
    }

    /** Returns the command prefix that enters the machine, to be followed by a program's adapted arguments. @param options additional nsenter(1) options */
    public List<String> entering(List<String> options) {
        List<String> command = new ArrayList<>(housing.entrance(options));
        if (!command.getFirst().equals("env")) {
            command.add("env");
        }
        environment.forEach((variable, value) -> command.add(variable + "=" + value));
        return command;
    }

    /** Adapts a program's arguments to the machine. */
    public List<String> words(List<String> words) {
        return housing.words(words);
    }

    /** Returns whether a file exists on the machine, including on its private mounts. */
    public boolean hasFile(Path file) {
        return Files.exists(housing.file(file));
    }

    /** Returns the addresses of all its interfaces, including those that are down. @throws IOException if the machine is off */
    public Set<IpAddress> addresses() throws IOException {
        return call(
                () -> {
                    try (Network network = Network.open()) {
                        return network.addresses().stream()
                                .map(each -> each.address().ip())
                                .collect(Collectors.toUnmodifiableSet());
                    }
                });
    }

    /** Returns whether an IPv4 address is local to the machine and in use. */
    public boolean holds(String address) throws IOException {
        return housing.holds(address);
    }
}
