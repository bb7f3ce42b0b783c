package io.aplomb.lab;

import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.Wiring.Trouble;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.Cables;
import io.aplomb.lab.topology.FileSource;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.PlacedFile;
import io.aplomb.lab.topology.MachinePlan.Runs;
import io.aplomb.lab.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Several machines on this one, on networks that no packet can leave, and what may happen to them:
 *
 * <pre>{@code
 * try (Lab lab = Lab.up(Topologies.load("tp5"), Settings.of(folder, aplomb))) {
 *     lab.machine("rp1").powerOff();
 *     lab.machine("rp2").must("curl", "-s", "http://10.5.1.110/");
 * }
 * }</pre>
 *
 * <p>Needs CAP_SYS_ADMIN and CAP_NET_ADMIN, at least in a user namespace: {@link Ground} tells how
 * to get there. {@link #onLoopback} needs nothing, and can do less. All ends with this object, or
 * with this process. Any thread may use it.
 */
public final class Lab implements AutoCloseable {
    private static final Path APLOMB_LINKS = Path.of("root/usr/local/bin");

    /** Names to all programs a folder that every machine reaches, as disks of a SAN. */
    private static final String SHARED_DISK = "SHARED_DISK";

    private final Topology topology;
    private final Wiring wiring;
    private final Map<String, LabMachine> machines = new LinkedHashMap<>();
    private final List<Trouble> troubles = new CopyOnWriteArrayList<>();

    private Lab(Topology topology, Wiring wiring) {
        this.topology = topology;
        this.wiring = wiring;
    }

    /**
     * Where and how a lab is made.
     *
     * @param folder an empty one that the lab may fill; each machine has its disk in it
     * @param aplomb the launcher of this program, which each machine has
     * @param layers folders whose {@code etc}, {@code usr} and so on lie over this computer's
     * @param progress is told, line by line, what there is
     */
    public record Settings(Path folder, Path aplomb, List<Path> layers, Consumer<String> progress) {

        /** Without further layers, and quiet. */
        public static Settings of(Path folder, Path aplomb) {
            return new Settings(folder, aplomb, List.of(), _ -> {});
        }
    }

    /**
     * Starts all machines, and returns when each service is ready.
     *
     * @throws IOException when something does not start; nothing is left then
     */
    public static Lab up(Topology topology, Settings settings) throws IOException {
        return new Lab(
                        withoutLoopback(topology),
                        new Wiring.Bridges(Cables.lay(topology.networks().size())))
                .started(settings);
    }

    /**
     * The same without networks: each machine has loopback addresses, and services that need more
     * are left out.
     *
     * @param reason why there are no networks, for people
     */
    public static Lab onLoopback(Topology topology, Settings settings, String reason)
            throws IOException {
        LoopbackWiring wiring = LoopbackWiring.reserve(topology, reason);
        return new Lab(wiring.topology(), wiring).started(settings);
    }

    /** What stands for others on loopback addresses is not there where those are. */
    private static Topology withoutLoopback(Topology topology) {
        return topology.withServices(service -> service.runs() != Runs.ON_LOOPBACK);
    }

    private Lab started(Settings settings) throws IOException {
        try {
            for (MachinePlan plan : topology.machines()) {
                machines.put(plan.name(), furnished(plan, settings));
            }
            for (LabMachine machine : machines()) {
                machine.boot();
                settings.progress().accept(machine.name() + " has booted");
            }
            for (LabMachine machine : machines()) {
                machine.services().awaitReady();
            }
            return this;
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** A machine that is off, with its files on its disk. */
    private LabMachine furnished(MachinePlan plan, Settings settings) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (Entry<String, IpNetwork> network : topology.networks().entrySet()) {
            IpAddress address = plan.addresses().get(network.getKey());
            addresses.add(address == null ? "" : address + "/" + network.getValue().prefixBits());
        }
        Path disk = settings.folder().resolve(plan.name());
        new FileSource.Text(topology.hostsFile()).copyTo(disk.resolve("root/etc/hosts"));
        for (PlacedFile file : plan.files()) {
            file.source().copyTo(disk.resolve("root" + file.path()));
        }
        Path links = Files.createDirectories(disk.resolve(APLOMB_LINKS));
        var _ = Files.createSymbolicLink(links.resolve("aplomb"), settings.aplomb());
        for (String name : plan.aplombAs()) {
            var _ = Files.createSymbolicLink(links.resolve(name), settings.aplomb());
        }
        LabMachine machine =
                wiring.machine(plan, machines.size() + 1, disk, settings.layers(), addresses);
        machine.setVariable(
                SHARED_DISK,
                Files.createDirectories(settings.folder().resolve("shared-disk")).toString());
        plan.services().forEach(machine.services()::add);
        return machine;
    }

    public Topology topology() {
        return topology;
    }

    /** All, in the order of the topology. */
    public List<LabMachine> machines() {
        return List.copyOf(machines.values());
    }

    /**
     * A machine by its name.
     *
     * @throws IllegalArgumentException with a suggestion, when there is none of that name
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

    /** Pulls all cables of a machine. */
    public void isolate(LabMachine machine) throws IOException {
        note(wiring.isolate(machine));
    }

    private void note(Trouble trouble) {
        troubles.removeIf(each -> each.text().equals(trouble.text()));
        troubles.add(trouble);
    }

    private void note(String trouble) {
        note(new Trouble(trouble, () -> true));
    }

    /** Pulls one cable of a machine. */
    public void unplug(LabMachine machine, int network) throws IOException {
        Check.argument(
                machine.networks().contains(network),
                "%s has no cable of '%s'".formatted(machine.name(), networkName(network)));
        wiring.cables().unplug(network, machine.number());
        note("%s's cable of '%s' is out".formatted(machine.name(), networkName(network)));
    }

    /** Loses on all networks what one machine sends to another one; the way back stays open. */
    public void loseFrames(LabMachine from, LabMachine to) throws IOException {
        for (int network : from.networks()) {
            loseFrames(from, to, network);
        }
    }

    /** Loses on one network what one machine sends to another one; the way back stays open. */
    public void loseFrames(LabMachine from, LabMachine to, int network) throws IOException {
        wiring.cables().loseFrames(network, from.number(), to.number());
        note(
                "what %s sends to %s on '%s' is lost"
                        .formatted(from.name(), to.name(), networkName(network)));
    }

    /** Cuts two machines off from each other; all others reach both. */
    public void cut(LabMachine one, LabMachine other) throws IOException {
        loseFrames(one, other);
        loseFrames(other, one);
    }

    /** Has each frame to and from a machine take longer; a new delay replaces the one before. */
    public void slow(LabMachine machine, Duration delay) throws IOException {
        for (int network : machine.networks()) {
            wiring.cables().slow(network, machine.number(), delay);
        }
        String slow = machine.name() + " is slow: ";
        var _ = troubles.removeIf(each -> each.text().startsWith(slow));
        note("%severy frame takes %d ms longer, each way".formatted(slow, delay.toMillis()));
    }

    /** Puts all cables in again, loses nothing any more, and all are fast. */
    public void heal() throws IOException {
        wiring.heal();
        troubles.clear();
    }

    /** The names of the machines that have an address now, their own or a shared one. */
    public List<String> holders(IpAddress address) throws IOException {
        return wiring.holders(address, machines());
    }

    /** What was cut or slowed and not healed, for people. */
    public List<String> troubles() {
        return troubles.stream()
                .filter(each -> each.lasts().getAsBoolean())
                .map(Trouble::text)
                .toList();
    }

    /** Whether machines have networks of their own, and no loopback addresses. */
    public boolean hasNetworks() {
        return wiring instanceof Wiring.Bridges;
    }

    /**
     * The number of a network, by its name.
     *
     * @throws IllegalArgumentException with the names there are, when there is none of that name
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

    /** Takes all machines away, with all that runs on them; their disks stay. */
    @Override
    public void close() throws IOException {
        for (LabMachine machine : machines()) {
            machine.end();
        }
        wiring.close();
    }
}
