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

/**
 * A machine: it boots, runs programs and loses its power; what lies in its folder stays. It has
 * namespaces for network, mounts, processes and its name, or where those are refused loopback
 * addresses and a mark on its processes. Any thread may drive it.
 */
public final class LabMachine {
    /** Far above what a busy computer needs; only failures wait so long. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String STANDARD_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** This computer's labs are no business of a machine in one. */
    private static final String LABS = "APLOMB_LABS";

    private static final String JAVA_OPTIONS = "APLOMB_JAVA_OPTS";

    private static final String OWN_LABS = "/var/lib/aplomb/labs";

    private final String name;
    private final int number;
    private final Path folder;
    private final List<String> addresses;
    private final Housing housing;
    private final Map<String, String> environment = new ConcurrentHashMap<>();

    /** What entered the machine with a program, while it has not ended. */
    private final List<Process> entries = new CopyOnWriteArrayList<>();

    private final AtomicInteger runs = new AtomicInteger();
    private final Services services = new Services(this);
    private volatile long init;
    private volatile boolean frozen;

    /**
     * One that is off.
     *
     * @param number that no other machine on these cables has
     * @param folder its disk: what it writes in {@code root}, logs beside that
     * @param layers folders whose {@code etc}, {@code usr} and so on lie over this computer's
     * @param addresses with prefix lengths, one for each of the first networks; empty for none
     */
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
        // Where its processes are found is its own affair, whatever holds for who runs the lab.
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

    /**
     * Many Java machines start at once on one computer: the second compiler would take it whole.
     */
    private static String javaOptions() {
        return "-XX:TieredStopAtLevel=1 " + System.getenv().getOrDefault(JAVA_OPTIONS, "");
    }

    /**
     * One that is off, and on loopback addresses when it is on.
     *
     * @param text says what its files and commands mean there
     * @param addresses as for the others, but those of this computer
     */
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

    /** What the cables know it by. */
    public int number() {
        return number;
    }

    /** Its address on the first network, without the prefix length. */
    public String address() {
        return address(0);
    }

    /** Its address on a network, without the prefix length. */
    public String address(int network) {
        String address = addresses.get(network);
        return address.substring(0, address.indexOf('/'));
    }

    /** The numbers of the networks that it is on. */
    public List<Integer> networks() {
        List<Integer> result = new ArrayList<>();
        for (int network = 0; network < addresses.size(); network++) {
            if (!addresses.get(network).isEmpty()) {
                result.add(network);
            }
        }
        return result;
    }

    /** What its disk holds: it is there when the machine boots again. */
    public Path folder() {
        return folder;
    }

    /** Sets a variable for all programs that are started from now on. */
    public void setVariable(String variable, String value) {
        environment.put(variable, value);
    }

    public boolean isOn() {
        return init != 0;
    }

    /** Whether it was stopped by {@link #signalAll} and hangs. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Its first process, as this computer counts it; 0 while it is off. */
    public long init() {
        return init;
    }

    /**
     * Switches it on, and returns when it has its addresses and its services were started.
     *
     * @throws IOException with what it said, when it does not boot
     */
    public synchronized void boot() throws IOException {
        Files.createDirectories(folder);
        init = housing.open();
        services.startAll();
    }

    /** What it runs by itself: from its next boot on. */
    public Services services() {
        return services;
    }

    /** As by a power cut: nothing is sent any more, and all processes are gone. */
    public synchronized void powerOff() throws IOException {
        housing.unplug();
        end();
    }

    /** Ends all that runs on it, and returns when it has. */
    public synchronized void end() throws IOException {
        init = 0;
        frozen = false;
        housing.close();
        for (Process entry : entries) {
            // It may have been stopped with what it led to, and would never notice.
            entry.destroyForcibly();
            awaitEnd(name, entry);
        }
        entries.clear();
    }

    static void awaitEnd(String name, Process process) throws IOException {
        if (!LabProcess.ends(process, LIMIT)) {
            throw new IOException(name + " does not end");
        }
    }

    /** Does something whose sockets are the machine's, and waits for it. */
    public <T> T call(Callable<T> work) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        return housing.call(work);
    }

    /** Sends a signal to all processes but the first one: SIGSTOP freezes a machine. */
    public void signalAll(Signal signal) throws IOException {
        frozen = signal == Signal.STOP;
        // The newest first, so that no parent wakes for a child.
        signal.send(processes().reversed());
        if (signal == Signal.CONT) {
            // nsenter stops itself when what it started is stopped.
            signal.send(entries.stream().filter(Process::isAlive).map(Process::pid).toList());
        }
    }

    /** All processes but the first one, as this computer counts them, the oldest first. */
    public List<Long> processes() throws IOException {
        return housing.processes();
    }

    /** Runs a program to its end. */
    public Outcome run(String... words) throws IOException {
        return run(List.of(words));
    }

    /** Runs a program to its end; it is ended when it takes longer than two minutes. */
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

    /**
     * Runs a program that must succeed.
     *
     * @return what it printed
     * @throws IOException with what it printed, when it fails
     */
    public String must(String... words) throws IOException {
        Outcome outcome = run(words);
        if (outcome.exitCode() != 0) {
            throw new IOException(
                    "%s: %s: %s".formatted(name, String.join(" ", words), outcome.output()));
        }
        return outcome.output();
    }

    /** Starts a program that stays; its output is a file of the folder. */
    public LabProcess start(String... words) throws IOException {
        Path program = Objects.requireNonNull(Path.of(words[0]).getFileName());
        Path log = folder.resolve("%s-%d.log".formatted(program, runs.incrementAndGet()));
        return start(List.of(words), log);
    }

    /** Starts a program that stays, and adds what it prints to a file. */
    public LabProcess start(List<String> words, Path log) throws IOException {
        if (!isOn()) {
            throw new IOException(name + " is off");
        }
        List<String> command = new ArrayList<>(entering(List.of()));
        // A session of its own, as a service has.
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

    /**
     * The command that leads into the machine: the {@link #words} of a program follow.
     *
     * @param options further ones of nsenter(1)
     */
    public List<String> entering(List<String> options) {
        List<String> command = new ArrayList<>(housing.entrance(options));
        if (!command.getFirst().equals("env")) {
            command.add("env");
        }
        environment.forEach((variable, value) -> command.add(variable + "=" + value));
        return command;
    }

    /** The words of a program as they have to be said on the machine. */
    public List<String> words(List<String> words) {
        return housing.words(words);
    }

    /** Whether a file is there, also on what only this machine has mounted. */
    public boolean hasFile(Path file) {
        return Files.exists(housing.file(file));
    }

    /**
     * All that its interfaces have, also those that are down and give no answer by any of them.
     *
     * @throws IOException when it is off
     */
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

    /** Whether its kernel has an address for its own, of version 4, and answers by it. */
    public boolean holds(String address) throws IOException {
        return housing.holds(address);
    }
}
