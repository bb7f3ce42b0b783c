package io.aplomb.system.vip;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import io.aplomb.lab.topology.Topology;
import io.aplomb.system.Launcher;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Polling.Probe;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lab machines for virtual router tests. On the first network, machine 1 has the interface {@code
 * eth0} with MAC 02:00:00:00:00:01 and the addresses 192.168.1.11 and fd00::11; machine 2 has those
 * ending in 2, and so on. On the second network, machine 1 has {@code eth1} with 192.168.2.11.
 */
public final class Lan implements AutoCloseable {
    private static final int SERVICE_PORT = 7777;
    private static final int RESPONSE_TIMEOUT_MS = 1_000;

    private final Path directory;
    private final Lab lab;

    /** Creates machines on one network. */
    public Lan(Path directory, int machines) throws Exception {
        this(directory, machines, 1);
    }

    /**
     * Creates the machines.
     *
     * @param directory the directory for configurations and logs; all logs are shown if a wait
     *     times out
     */
    public Lan(Path directory, int machines, int cables) throws Exception {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nsenter", "unshare")) {
            RequiredTool.path(tool);
        }
        this.directory = directory;
        Path disks = Files.createTempDirectory(directory, "disks");
        lab = Lab.up(topology(machines, cables), Settings.of(disks, Launcher.built()));
        for (int machine = 1; machine <= machines; machine++) {
            machine(machine).setVariable("TMPDIR", temporary(machine).toString());
        }
    }

    private static Topology topology(int machines, int cables) {
        Map<String, IpNetwork> networks = new LinkedHashMap<>();
        for (int cable = 1; cable <= cables; cable++) {
            networks.put("cable" + cable, IpNetwork.parse("192.168.%d.0/24".formatted(cable)));
        }
        List<MachinePlan> plans = new ArrayList<>();
        for (int machine = 1; machine <= machines; machine++) {
            Map<String, IpAddress> addresses = new LinkedHashMap<>();
            for (int cable = 1; cable <= cables; cable++) {
                String address = "192.168.%d.1%d".formatted(cable, machine);
                addresses.put("cable" + cable, IpAddress.parse(address));
            }
            String second = "ip address add fd00::1%d/64 dev eth0 nodad".formatted(machine);
            plans.add(
                    MachinePlan.of(
                            name(machine),
                            addresses,
                            new ServicePlan("ipv6", second, true, Optional.empty())));
        }
        return new Topology("lan", "", "", networks, plans, Map.of(), List.of());
    }

    private static String name(int machine) {
        return "m" + machine;
    }

    private LabMachine machine(int number) {
        return lab.machine(name(number));
    }

    /** Runs Aplomb as keepalived on a machine, logging to the machine's {@link #log}. */
    public LabProcess aplomb(int machine, String configuration, String... options)
            throws IOException {
        Path file = Files.writeString(configuration(machine), configuration);
        List<String> command = new ArrayList<>(List.of(Launcher.built().toString(), "vrrp", "-n"));
        command.addAll(List.of("-f", file.toString(), "-p", pidFile(machine).toString()));
        command.addAll(List.of(options));
        return start(machine, log(machine), command.toArray(String[]::new));
    }

    /** Returns the PID file of a machine's process. */
    public Path pidFile(int machine) {
        return directory.resolve(machine + ".pid");
    }

    /** Returns the directory for a machine's temporary files. */
    public Path temporary(int machine) throws IOException {
        return Files.createDirectories(directory.resolve(machine + "-tmp"));
    }

    /** Runs the VRRP part of the real keepalived on a machine. */
    public LabProcess keepalived(int machine, String configuration) throws IOException {
        Path file = Files.writeString(configuration(machine), configuration);
        return start(
                machine,
                log(machine),
                RequiredTool.path("keepalived").toString(),
                "-n",
                "-l",
                "-P",
                "-f",
                file.toString(),
                "-p",
                pidFile(machine).toString(),
                "-r",
                directory.resolve(machine + "-vrrp.pid").toString());
    }

    /**
     * Reloads an Aplomb process with a new configuration by SIGHUP, and waits for the expected log
     * line.
     */
    public void reload(int machine, LabProcess process, String configuration, String expectedLine)
            throws Exception {
        long before = countLogLines(machine, expectedLine);
        Files.writeString(configuration(machine), configuration);
        process.signal(Signal.HUP);
        await(
                "machine " + machine + " logs " + expectedLine,
                () -> countLogLines(machine, expectedLine) > before);
    }

    /** Returns the number of lines in a machine's log that contain the text. */
    public long countLogLines(int machine, String text) throws IOException {
        return Files.readAllLines(log(machine)).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    private Path configuration(int machine) {
        return directory.resolve(machine + ".conf");
    }

    public Path log(int machine) {
        return directory.resolve(machine + ".log");
    }

    /** Returns a UDP socket that is bound to a port of a machine. */
    public DatagramSocket datagramSocket(int machine, int port) throws IOException {
        return machine(machine)
                .call(DatagramChannel::open)
                .bind(new InetSocketAddress(port))
                .socket();
    }

    /** Starts a service on all addresses of a machine that responds with the machine's number. */
    public void serve(int machine) throws IOException {
        start(
                machine,
                "service",
                RequiredTool.path("socat").toString(),
                "TCP6-LISTEN:" + SERVICE_PORT + ",ipv6only=0,reuseaddr,fork",
                "SYSTEM:echo " + machine);
    }

    /** Returns the number of the machine whose service responds to a client, or an empty string. */
    public String responseFrom(int client, String address) throws IOException {
        return responseFrom(client, address, SERVICE_PORT, RESPONSE_TIMEOUT_MS);
    }

    /**
     * Connects from a machine and returns what the service sends, or an empty string on failure.
     */
    public String responseFrom(int client, String address, int port, int limitMs)
            throws IOException {
        try (Socket socket = connect(client, address, port, limitMs)) {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII).strip();
        } catch (IOException unanswered) {
            return "";
        }
    }

    /** Connects from a machine. The time limit also applies to each read. */
    public Socket connect(int client, String address, int port, int limitMs) throws IOException {
        SocketChannel channel = machine(client).call(SocketChannel::open);
        try {
            Socket socket = channel.socket();
            socket.connect(new InetSocketAddress(address, port), limitMs);
            socket.setSoTimeout(limitMs);
            return socket;
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
    }

    /** Starts capturing packets on a machine's first network. */
    public PacketCapture tap(int machine) throws Exception {
        Path capture = directory.resolve(machine + ".pcap");
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\""));
        command.addAll(List.of(capture.toString(), RequiredTool.path("tcpdump").toString()));
        command.addAll(List.of("-i", "eth0", "--immediate-mode", "-U", "-w", "-"));
        command.addAll(PacketCapture.FILTER);
        LabProcess tcpdump = start(machine, "tcpdump", command.toArray(String[]::new));
        await("tcpdump listens", () -> tcpdump.log().contains("listening on"));
        return new PacketCapture(capture);
    }

    /** Starts a program on a machine. It is stopped with the machines. */
    public LabProcess start(int machine, String name, String... command) throws IOException {
        return start(machine, directory.resolve(machine + "-" + name + ".log"), command);
    }

    /** Starts a program on a machine, with its output redirected to a file. */
    private LabProcess start(int machine, Path log, String... command) throws IOException {
        return machine(machine).start(List.of(command), log);
    }

    /** Runs a program on a machine and returns its standard output. */
    public String output(int machine, String... command) throws IOException {
        List<String> quiet = new ArrayList<>(List.of("sh", "-c", "exec \"$0\" \"$@\" 2>/dev/null"));
        quiet.addAll(List.of(command));
        return machine(machine).run(quiet).output();
    }

    /** Runs a program on a machine, requires it to succeed, and returns its output. */
    public String run(int machine, String... command) throws IOException {
        return machine(machine).runChecked(command);
    }

    /** Runs {@code ip} on a machine. */
    public String ip(int machine, String command) throws IOException {
        return run(machine, ("ip " + command).split(" "));
    }

    public boolean holds(int machine, String address) throws IOException {
        return machine(machine).addresses().contains(IpAddress.parse(address));
    }

    /**
     * Waits until {@code holder} is the only one of the first {@code machines} machines with the
     * address.
     */
    public void awaitOnlyHolder(int holder, int machines, String address) throws Exception {
        await("machine " + holder + " holds " + address, () -> holds(holder, address));
        for (int machine = 1; machine <= machines; machine++) {
            int other = machine;
            if (other != holder) {
                await("machine " + other + " has no " + address, () -> !holds(other, address));
            }
        }
    }

    public void awaitResponse(int client, String address, int machine) throws Exception {
        String expected = Integer.toString(machine);
        await(
                "machine " + client + " reaches " + expected + " by " + address,
                () -> responseFrom(client, address).equals(expected));
    }

    /** Waits until a machine's log contains the text. */
    public void awaitLog(int machine, String text) throws Exception {
        await(
                "machine " + machine + " logs " + text,
                () -> Files.readString(log(machine)).contains(text));
    }

    /** Waits until a process exits, and asserts its exit code. */
    public void awaitExit(LabProcess process, int exitCode) throws Exception {
        await("the end of " + process.logFile(), () -> !process.isAlive());
        assertThat(process.exitCode()).as("%s", process.logFile()).contains(exitCode);
    }

    /** Waits for a condition. Shows all logs on timeout. */
    public void await(String expected, Probe probe) throws Exception {
        Polling.await(expected, probe, this::logs);
    }

    private String logs() {
        StringBuilder all = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.log")) {
            for (Path file : files) {
                all.append(file.getFileName()).append(":\n").append(Files.readString(file));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return all.toString();
    }

    /** Removes the machines and everything running on them. */
    @Override
    public void close() throws IOException {
        lab.close();
    }
}
