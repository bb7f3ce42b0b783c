package io.aplomb.doctor.gather;

import io.aplomb.base.net.IpAddress;
import io.aplomb.doctor.facts.ClockStatus;
import io.aplomb.doctor.facts.Disk;
import io.aplomb.doctor.facts.HostEnvironment;
import io.aplomb.doctor.facts.KernelSettings;
import io.aplomb.doctor.facts.LocalAddress;
import io.aplomb.doctor.facts.Lookup;
import io.aplomb.doctor.facts.MemoryInfo;
import io.aplomb.host.process.TestedVersions;
import io.aplomb.linux.KernelClock;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Readers for individual facts about this machine. */
final class LocalFacts {
    private static final Path SETTINGS = Path.of("/proc/sys");
    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path SELINUX = Path.of("/etc/selinux/config");
    private static final long KIB = 1024;

    /** Time daemons. /proc truncates process names to 15 characters. */
    private static final Set<String> TIME_DAEMONS =
            Set.of("chronyd", "ntpd", "systemd-timesyn", "openntpd", "ptp4l", "phc2sys");

    private static final Set<String> COMPETING_UNITS =
            Set.of("haproxy", "keepalived", "corosync", "pacemaker", "heartbeat");

    private static final List<String> GLOBAL_SETTINGS =
            List.of(
                    "net.ipv4.ip_nonlocal_bind",
                    "net.ipv6.ip_nonlocal_bind",
                    "net.ipv4.ip_forward",
                    "net.ipv4.ip_local_port_range",
                    "net.ipv4.tcp_tw_reuse",
                    "net.core.somaxconn",
                    "net.ipv4.conf.all.rp_filter",
                    "net.ipv4.conf.all.arp_ignore",
                    "net.ipv4.conf.all.arp_announce",
                    "fs.nr_open",
                    "vm.swappiness");

    private static final List<String> INTERFACE_SETTINGS =
            List.of("rp_filter", "arp_ignore", "arp_announce");

    /** The median of several writes is used, because a single one may be delayed by other I/O. */
    private static final int WRITES = 7;

    private static final int WRITE_BYTES = 4096;
    private static final double NS_PER_MS = 1e6;

    /**
     * The JDK throws an exception with this message if there are no addresses, which is not an
     * error here.
     */
    private static final String NO_ADDRESSES = "No network interfaces configured";

    private LocalFacts() {}

    static ClockStatus clock() {
        List<String> timeDaemons = new ArrayList<>();
        try {
            for (int pid : ProcessTable.pids()) {
                ProcessTable.find(pid)
                        .map(RunningProcess::name)
                        .filter(TIME_DAEMONS::contains)
                        .ifPresent(timeDaemons::add);
            }
            return new ClockStatus(
                    KernelClock.isSynchronised(), new TreeSet<>(timeDaemons).stream().toList());
        } catch (SystemCallException refused) {
            // Some containers deny this call; the host is then responsible for the clock.
            return new ClockStatus(true, timeDaemons);
        } catch (IOException inaccessible) {
            return new ClockStatus(true, timeDaemons);
        }
    }

    static KernelSettings kernel(List<LocalAddress> addresses) {
        Set<String> names = new TreeSet<>(GLOBAL_SETTINGS);
        for (LocalAddress address : addresses) {
            for (String setting : INTERFACE_SETTINGS) {
                names.add("net.ipv4.conf." + address.interfaceName() + "." + setting);
            }
        }
        Map<String, String> settings = new HashMap<>();
        for (String name : names) {
            try {
                settings.put(name, SysctlReader.read(setting(name)));
            } catch (IOException absent) {
                // This kernel lacks the setting.
            }
        }
        return new KernelSettings(settings);
    }

    /**
     * Returns the file of a sysctl. Interface names may contain dots, which must not become path
     * separators.
     */
    private static Path setting(String name) {
        String[] parts = name.split("\\.");
        boolean ofInterface = name.startsWith("net.ipv4.conf.") && parts.length > 5;
        if (!ofInterface) {
            return SETTINGS.resolve(name.replace('.', '/'));
        }
        String device = String.join(".", Arrays.asList(parts).subList(3, parts.length - 1));
        return SETTINGS.resolve("net/ipv4/conf").resolve(device).resolve(parts[parts.length - 1]);
    }

    static MemoryInfo memory() {
        try {
            Map<String, Long> sizes = new HashMap<>();
            for (String line : Files.readAllLines(Path.of("/proc/meminfo"))) {
                String[] fields = line.split("\\s+");
                if (fields.length > 1 && fields[1].matches("\\d{1,15}")) {
                    sizes.put(fields[0], Long.parseLong(fields[1]) * KIB);
                }
            }
            long size = sizes.getOrDefault("MemTotal:", 0L);
            return new MemoryInfo(size, sizes.getOrDefault("MemAvailable:", size));
        } catch (IOException inaccessible) {
            return new MemoryInfo(0, 0);
        }
    }

    static List<LocalAddress> addresses() throws SocketException {
        List<LocalAddress> addresses = new ArrayList<>();
        try (Stream<NetworkInterface> all = NetworkInterface.networkInterfaces()) {
            for (NetworkInterface each : all.toList()) {
                for (InterfaceAddress address : each.getInterfaceAddresses()) {
                    addresses.add(
                            new LocalAddress(
                                    each.getName(),
                                    IpAddress.ofBytes(address.getAddress().getAddress()),
                                    address.getNetworkPrefixLength()));
                }
            }
        } catch (SocketException failure) {
            if (!NO_ADDRESSES.equals(failure.getMessage())) {
                throw failure;
            }
        }
        return addresses;
    }

    static Lookup lookup(String name) {
        long startNs = System.nanoTime();
        List<String> addresses = new ArrayList<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(name)) {
                addresses.add(IpAddress.ofBytes(address.getAddress()).toString());
            }
        } catch (UnknownHostException unknown) {
            // Report the name without addresses.
        }
        return new Lookup(name, addresses, (long) ((System.nanoTime() - startNs) / NS_PER_MS));
    }

    /**
     * Examines the file system of a directory, or of its nearest existing ancestor.
     *
     * @param measureWrites whether to measure the write latency
     */
    static Disk disk(Path directory, boolean measureWrites) throws IOException {
        Path existing = directory;
        while (!Files.isDirectory(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        FileStore store = Files.getFileStore(existing);
        boolean measured =
                measureWrites && existing.equals(directory) && Files.isWritable(directory);
        return new Disk(
                directory.toString(),
                store.getTotalSpace(),
                store.getUsableSpace(),
                store.isReadOnly(),
                measured ? writeMs(directory) : -1);
    }

    private static double writeMs(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "doctor", ".tmp");
        double[] times = new double[WRITES];
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (int i = 0; i < WRITES; i++) {
                long startNs = System.nanoTime();
                channel.write(ByteBuffer.allocate(WRITE_BYTES), (long) i * WRITE_BYTES);
                channel.force(false);
                times[i] = (System.nanoTime() - startNs) / NS_PER_MS;
            }
        } finally {
            Files.delete(file);
        }
        Arrays.sort(times);
        return times[WRITES / 2];
    }

    static HostEnvironment surroundings() {
        Set<String> units = new TreeSet<>();
        try (Stream<Path> wants = Files.list(UNITS)) {
            for (Path directory :
                    wants.filter(each -> each.toString().endsWith(".wants")).toList()) {
                for (String name : COMPETING_UNITS) {
                    Path unit = directory.resolve(name + ".service");
                    if (Files.isRegularFile(unit) && !startsAplomb(unit)) {
                        units.add(name);
                    }
                }
            }
        } catch (IOException withoutSystemd) {
            return new HostEnvironment(
                    List.of(),
                    protectionsOff(),
                    TestedVersions.untested(),
                    DeletedLibraries.read());
        }
        return new HostEnvironment(
                List.copyOf(units),
                protectionsOff(),
                TestedVersions.untested(),
                DeletedLibraries.read());
    }

    /**
     * Returns whether a unit starts Aplomb, which a distribution's unit can do through a link with
     * the old name.
     */
    private static boolean startsAplomb(Path unit) throws IOException {
        for (String line : Files.readAllLines(unit)) {
            if (line.startsWith("ExecStart=")) {
                String program = line.substring("ExecStart=".length()).split("\\s+")[0];
                Path file = Path.of(program.replaceFirst("^[-@:+!]+", ""));
                return Files.exists(file) && file.toRealPath().endsWith("aplomb");
            }
        }
        return false;
    }

    private static List<String> protectionsOff() {
        List<String> off = new ArrayList<>();
        try {
            if (Files.isReadable(SELINUX)
                    && Files.readAllLines(SELINUX).stream()
                            .anyMatch(line -> line.matches("SELINUX=(disabled|permissive)\\s*"))) {
                off.add("SELinux");
            }
            Path unit = UNITS.resolve("firewalld.service");
            if (Files.isSymbolicLink(unit)
                    && Files.readSymbolicLink(unit).equals(Path.of("/dev/null"))) {
                off.add("firewalld");
            }
        } catch (IOException inaccessible) {
            return off;
        }
        return off;
    }
}
