package io.aplomb.lab;

import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.host.file.FileTrees;
import io.aplomb.lab.LabNetwork.Fault;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.BridgeNetworks;
import io.aplomb.lab.topology.FileSource;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.PlacedFile;
import io.aplomb.lab.topology.MachinePlan.Runs;
import io.aplomb.lab.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A set of simulated machines on this host, connected by isolated networks, with fault injection:
 *
 * <pre>{@code
 * try (Lab lab = Lab.up(Topologies.load("tp5"), Settings.of(directory, aplomb))) {
 *     lab.machine("rp1").powerOff();
 *     lab.machine("rp2").runChecked("curl", "-s", "http://10.5.1.110/");
 * }
 * }</pre>
 *
 * <p>Requires CAP_SYS_ADMIN and CAP_NET_ADMIN, at least in a user namespace; see {@link
 * IsolationMode}. {@link #onLoopback} needs no privileges but has fewer features. All machines stop
 * when the lab is closed or this process exits. Thread-safe.
 */
public final class Lab implements AutoCloseable {
    /** A daemon accepts this file only if other users cannot read it. */
    private static final String JOIN_TOKEN = "/etc/aplomb/token";

    private static final Path APLOMB_LINKS = Path.of("root/usr/local/bin");

    /** Environment variable that names a directory shared by all machines, like a SAN disk. */
    private static final String SHARED_DISK = "SHARED_DISK";

    private final Topology topology;
    private final LabNetwork wiring;
    private final Settings settings;
    private final Map<String, LabMachine> machines = new LinkedHashMap<>();
    private final List<Fault> faults = new CopyOnWriteArrayList<>();

    private Lab(Topology topology, LabNetwork wiring, Settings settings) {
        this.topology = topology;
        this.wiring = wiring;
        this.settings = settings;
    }

    /**
     * Settings for creating a lab.
     *
     * @param directory an empty directory that receives each machine's disk
     * @param aplomb the Aplomb launcher to install on each machine
     * @param layers directories whose {@code etc}, {@code usr} and so on are overlaid on the host's
     * @param progress receives progress messages, one line at a time
     * @param disks whether each machine gets its own {@linkplain LabMachine#disk disk}
     */
    public record Settings(
            Path directory,
            Path aplomb,
            List<Path> layers,
            Consumer<String> progress,
            boolean disks) {

        /** Creates settings for machines that write to the host's file system. */
        public Settings(Path directory, Path aplomb, List<Path> layers, Consumer<String> progress) {
            this(directory, aplomb, layers, progress, false);
        }

        /** Returns settings without extra layers or progress output. */
        public static Settings of(Path directory, Path aplomb) {
            return new Settings(directory, aplomb, List.of(), _ -> {});
        }
    }

    /**
     * Starts the machines that boot with the lab, and waits until their services are ready.
     *
     * @throws IOException if anything fails to start; the lab is then torn down
     */
    public static Lab up(Topology topology, Settings settings) throws IOException {
        return new Lab(
                        withoutLoopback(topology),
                        new LabNetwork.Bridges(BridgeNetworks.create(topology.networks().size())),
                        settings)
                .start();
    }

    /**
     * Starts the lab without networks: each machine gets loopback addresses, and services that need
     * a real network are omitted.
     *
     * @param reason a message explaining why there are no networks
     */
    public static Lab onLoopback(Topology topology, Settings settings, String reason)
            throws IOException {
        LoopbackLabNetwork wiring = LoopbackLabNetwork.reserve(topology, reason);
        return new Lab(wiring.topology(), wiring, settings).start();
    }

    /** Removes the substitute services that run only in loopback mode. */
    private static Topology withoutLoopback(Topology topology) {
        return topology.withServices(service -> service.runs() != Runs.ON_LOOPBACK);
    }

    private Lab start() throws IOException {
        try {
            for (MachinePlan plan : topology.machines()) {
                machines.put(plan.name(), provision(plan));
            }
            List<LabMachine> booting =
                    topology.machines().stream()
                            .filter(MachinePlan::boots)
                            .map(plan -> machine(plan.name()))
                            .toList();
            for (LabMachine machine : booting) {
                machine.boot();
                settings.progress().accept(machine.name() + " has booted");
            }
            for (LabMachine machine : booting) {
                machine.services().awaitReady();
            }
            return this;
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** Creates a powered-off machine and populates its disk. */
    private LabMachine provision(MachinePlan plan) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (Entry<String, IpNetwork> network : topology.networks().entrySet()) {
            IpAddress address = plan.addresses().get(network.getKey());
            addresses.add(address == null ? "" : address + "/" + network.getValue().prefixBits());
        }
        Path disk = settings.directory().resolve(plan.name());
        populate(plan, disk);
        LabMachine machine =
                wiring.machine(plan, machines.size() + 1, disk, settings.layers(), addresses);
        machine.setVariable(
                SHARED_DISK,
                Files.createDirectories(settings.directory().resolve("shared-disk")).toString());
        if (hasNetworks()
                && !HostSupport.allowsPrograms(Path.of(System.getProperty("java.io.tmpdir")))) {
            // A load balancer loads its native library from that directory.
            machine.addJavaOption("-Djava.io.tmpdir=/run");
        }
        plan.services().forEach(machine.services()::add);
        if (settings.disks()) {
            machine.addDisk();
        }
        return machine;
    }

    /** Writes the files with which a machine first boots. */
    private void populate(MachinePlan plan, Path disk) throws IOException {
        new FileSource.Text(topology.hostsFile()).copyTo(disk.resolve("root/etc/hosts"));
        for (PlacedFile file : plan.files()) {
            Path target = disk.resolve("root" + file.path());
            file.source().copyTo(target);
            if (file.path().equals(JOIN_TOKEN)) {
                Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
            }
        }
        Path links = Files.createDirectories(disk.resolve(APLOMB_LINKS));
        Files.createSymbolicLink(links.resolve("aplomb"), settings.aplomb());
        for (String name : plan.aplombAs()) {
            Files.createSymbolicLink(links.resolve(name), settings.aplomb());
        }
    }

    /**
     * Gives a machine the disk that it had before its first boot. The logs of its services stay.
     *
     * @throws IOException if the machine is on, or the lab uses loopback addresses
     */
    public void wipe(LabMachine machine) throws IOException {
        if (!hasNetworks()) {
            throw new IOException(
                    "a machine on loopback addresses cannot be wiped; start the lab again");
        }
        // The lock is that of LabMachine.boot.
        synchronized (machine) {
            if (machine.isOn()) {
                throw new IOException(
                        "%1$s is on; `aplomb lab kill %1$s` cuts its power"
                                .formatted(machine.name()));
            }
            if (machine.disk().isPresent()) {
                machine.disk().get().format();
                return;
            }
            FileTrees.delete(machine.directory().resolve("root"));
            FileTrees.delete(machine.directory().resolve("work"));
            populate(topology.machines().get(machines().indexOf(machine)), machine.directory());
        }
    }

    public Topology topology() {
        return topology;
    }

    /** Returns all machines in topology order. */
    public List<LabMachine> machines() {
        return List.copyOf(machines.values());
    }

    /**
     * Returns the named machine.
     *
     * @throws IllegalArgumentException with a suggestion, if there is none
     */
    public LabMachine machine(String name) {
        LabMachine machine = machines.get(name);
        if (machine == null) {
            throw new IllegalArgumentException(
                    "there is no machine '%s'; %s"
                            .formatted(name, Suggestions.advice(name, machines.keySet())));
        }
        return machine;
    }

    /** Disconnects a machine from all networks. */
    public void isolate(LabMachine machine) throws IOException {
        recordFault(wiring.isolate(machine));
    }

    private void recordFault(Fault fault) {
        faults.removeIf(each -> each.text().equals(fault.text()));
        faults.add(fault);
    }

    private void recordFault(String fault) {
        recordFault(new Fault(fault, () -> true));
    }

    /** Disconnects a machine from one network. */
    public void unplug(LabMachine machine, int network) throws IOException {
        Check.argument(
                machine.networks().contains(network),
                "%s has no cable of '%s'".formatted(machine.name(), networkName(network)));
        wiring.cables().unplug(network, machine.number());
        recordFault("%s's cable of '%s' is out".formatted(machine.name(), networkName(network)));
    }

    /**
     * Drops frames from one machine to another on all networks. The reverse direction is
     * unaffected.
     */
    public void dropFrames(LabMachine from, LabMachine to) throws IOException {
        for (int network : from.networks()) {
            dropFrames(from, to, network);
        }
    }

    /**
     * Drops frames from one machine to another on one network. The reverse direction is unaffected.
     */
    public void dropFrames(LabMachine from, LabMachine to, int network) throws IOException {
        wiring.cables().dropFrames(network, from.number(), to.number());
        recordFault(
                "what %s sends to %s on '%s' is lost"
                        .formatted(from.name(), to.name(), networkName(network)));
    }

    /** Drops the frames from one machine to another that match an nftables expression. */
    public void dropMatching(LabMachine from, LabMachine to, String match) throws IOException {
        for (int network : from.networks()) {
            wiring.cables().dropFrames(network, from.number(), to.number(), match);
        }
        recordFault(
                "what %s sends to %s with '%s' is lost".formatted(from.name(), to.name(), match));
    }

    /** Partitions two machines from each other; all others can still reach both. */
    public void cut(LabMachine one, LabMachine other) throws IOException {
        dropFrames(one, other);
        dropFrames(other, one);
    }

    /** Delays every frame to and from a machine, replacing any earlier delay. */
    public void slow(LabMachine machine, Duration delay) throws IOException {
        for (int network : machine.networks()) {
            wiring.cables().slow(network, machine.number(), delay);
        }
        String slow = machine.name() + " is slow: ";
        faults.removeIf(each -> each.text().startsWith(slow));
        recordFault("%severy frame takes %d ms longer, each way".formatted(slow, delay.toMillis()));
    }

    /**
     * Drops a random share of the frames to and from a machine, replacing any earlier share. Unlike
     * an unplugged cable, this leaves the machine's links up.
     *
     * @param percent from 1 to 100, in each direction
     */
    public void dropShare(LabMachine machine, int percent) throws IOException {
        Check.argument(percent >= 1 && percent <= 100, "the share must be from 1 to 100 percent");
        for (int network : machine.networks()) {
            wiring.cables().dropShare(network, machine.number(), percent);
        }
        String lossy = machine.name() + " loses frames: ";
        faults.removeIf(each -> each.text().startsWith(lossy));
        recordFault("%s%d %%, each way".formatted(lossy, percent));
    }

    /** Removes all network faults: unplugged cables, dropped frames and delays. */
    public void heal() throws IOException {
        wiring.heal();
        faults.clear();
    }

    /**
     * Returns the names of the machines that currently hold an address, either their own or a
     * virtual IP.
     */
    public List<String> holders(IpAddress address) throws IOException {
        return wiring.holders(address, machines());
    }

    /** Returns descriptions of the active network faults. */
    public List<String> faults() {
        return faults.stream()
                .filter(each -> each.active().getAsBoolean())
                .map(Fault::text)
                .toList();
    }

    /** Returns whether the machines have their own disks, which lose unsynced writes. */
    public boolean hasDisks() {
        return machines().stream().allMatch(each -> each.disk().isPresent());
    }

    /** Returns whether the machines have their own networks rather than loopback addresses. */
    public boolean hasNetworks() {
        return wiring instanceof LabNetwork.Bridges;
    }

    /**
     * Returns the number of the named network.
     *
     * @throws IllegalArgumentException with a suggestion, if there is none
     */
    public int network(String name) {
        int number = List.copyOf(topology.networks().keySet()).indexOf(name);
        Check.argument(
                number >= 0,
                "there is no network '%s'; %s"
                        .formatted(name, Suggestions.advice(name, topology.networks().keySet())));
        return number;
    }

    private String networkName(int number) {
        return List.copyOf(topology.networks().keySet()).get(number);
    }

    /** Stops all machines and their processes. Their disks are kept. */
    @Override
    public void close() throws IOException {
        for (LabMachine machine : machines()) {
            machine.terminate();
        }
        wiring.close();
    }
}
