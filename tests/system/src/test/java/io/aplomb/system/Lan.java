package io.aplomb.system;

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
import io.aplomb.testkit.Patience;
import io.aplomb.testkit.Patience.Probe;
import io.aplomb.testkit.RequiredRights;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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
 * Machines of a lab on which virtual routers run. On the first cable machine 1 has the interface
 * {@code eth0} with MAC 02:00:00:00:00:01 and the addresses 192.168.1.11 and fd00::11, machine 2
 * those with a 2, and so on; on the second {@code eth1} and 192.168.2.11.
 */
final class Lan implements AutoCloseable {
    private static final int SERVICE_PORT = 7777;
    private static final int ANSWER_LIMIT_MS = 1_000;

    private final Path folder;
    private final Lab lab;

    /** Machines on one cable. */
    Lan(Path folder, int machines) throws Exception {
        this(folder, machines, 1);
    }

    /**
     * Makes them.
     *
     * @param folder for configurations and logs; all logs are shown when something does not come
     */
    Lan(Path folder, int machines, int cables) throws Exception {
        RequiredRights.root();
        for (String tool : List.of("ip", "nsenter", "unshare")) {
            var _ = RequiredTool.path(tool);
        }
        this.folder = folder;
        Path disks = Files.createTempDirectory(folder, "disks");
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

    /** Runs this program as keepalived on a machine; its log is {@link #log} of the machine. */
    LabProcess aplomb(int machine, String configuration, String... options) throws IOException {
        Path file = Files.writeString(configuration(machine), configuration);
        List<String> words = new ArrayList<>(List.of(Launcher.built().toString(), "vrrp", "-n"));
        words.addAll(List.of("-f", file.toString(), "-p", pidFile(machine).toString()));
        words.addAll(List.of(options));
        return start(machine, log(machine), words.toArray(String[]::new));
    }

    /** Where a process on a machine writes its id. */
    Path pidFile(int machine) {
        return folder.resolve(machine + ".pid");
    }

    /** The folder for temporary files of what runs on a machine. */
    Path temporary(int machine) throws IOException {
        return Files.createDirectories(folder.resolve(machine + "-tmp"));
    }

    /** Runs the real keepalived on a machine. */
    LabProcess keepalived(int machine, String configuration) throws IOException {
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
                folder.resolve(machine + "-vrrp.pid").toString());
    }

    /** Gives a process of this program on a machine another configuration by SIGHUP. */
    void reload(int machine, LabProcess process, String configuration, String answer)
            throws Exception {
        long before = said(machine, answer);
        var _ = Files.writeString(configuration(machine), configuration);
        process.signal(Signal.HUP);
        await("machine " + machine + " says " + answer, () -> said(machine, answer) > before);
    }

    /** How many lines of a machine's log hold that. */
    long said(int machine, String text) throws IOException {
        return Files.readAllLines(log(machine)).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    private Path configuration(int machine) {
        return folder.resolve(machine + ".conf");
    }

    Path log(int machine) {
        return folder.resolve(machine + ".log");
    }

    /** A service on a machine, on all its addresses, that tells the machine's number. */
    void serve(int machine) throws IOException {
        LabProcess _ =
                start(
                        machine,
                        "service",
                        RequiredTool.path("socat").toString(),
                        "TCP6-LISTEN:" + SERVICE_PORT + ",ipv6only=0,reuseaddr,fork",
                        "SYSTEM:echo " + machine);
    }

    /** Which machine's service answers a client on another machine; empty when none does. */
    String answers(int client, String address) throws IOException {
        return answers(client, address, SERVICE_PORT, ANSWER_LIMIT_MS);
    }

    /** What a service tells a client on a machine that only connects; empty when none does. */
    String answers(int client, String address, int port, int limitMs) throws IOException {
        try (Socket socket = connect(client, address, port, limitMs)) {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII).strip();
        } catch (IOException unanswered) {
            return "";
        }
    }

    /** Connects a client on a machine; the limit is also that of each answer. */
    Socket connect(int client, String address, int port, int limitMs) throws IOException {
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

    /** Records what a machine hears on its first cable, from now on. */
    Wiretap tap(int machine) throws Exception {
        Path capture = folder.resolve(machine + ".pcap");
        List<String> words = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\""));
        words.addAll(List.of(capture.toString(), RequiredTool.path("tcpdump").toString()));
        words.addAll(List.of("-i", "eth0", "--immediate-mode", "-U", "-w", "-"));
        words.addAll(Wiretap.FILTER);
        LabProcess tcpdump = start(machine, "tcpdump", words.toArray(String[]::new));
        await("tcpdump listens", () -> tcpdump.log().contains("listening on"));
        return new Wiretap(capture);
    }

    /** Starts a program on a machine; it is ended with the machines. */
    LabProcess start(int machine, String name, String... words) throws IOException {
        return start(machine, folder.resolve(machine + "-" + name + ".log"), words);
    }

    /** Starts a program on a machine, its output into a file. */
    private LabProcess start(int machine, Path log, String... words) throws IOException {
        return machine(machine).start(List.of(words), log);
    }

    /** Runs a program on a machine to its end; what it printed, errors left out. */
    String output(int machine, String... words) throws IOException {
        List<String> quiet = new ArrayList<>(List.of("sh", "-c", "exec \"$0\" \"$@\" 2>/dev/null"));
        quiet.addAll(List.of(words));
        return machine(machine).run(quiet).output();
    }

    /** Runs a program on a machine that must succeed; gives what it printed. */
    String run(int machine, String... words) throws IOException {
        return machine(machine).must(words);
    }

    /** Runs {@code ip} on a machine. */
    String ip(int machine, String words) throws IOException {
        return run(machine, ("ip " + words).split(" "));
    }

    boolean holds(int machine, String address) throws IOException {
        return machine(machine).addresses().contains(IpAddress.parse(address));
    }

    /** Waits until that machine, and of the first ones no other, holds an address. */
    void awaitOnlyHolder(int holder, int machines, String address) throws Exception {
        await("machine " + holder + " holds " + address, () -> holds(holder, address));
        for (int machine = 1; machine <= machines; machine++) {
            int other = machine;
            if (other != holder) {
                await("machine " + other + " has no " + address, () -> !holds(other, address));
            }
        }
    }

    void awaitAnswer(int client, String address, int machine) throws Exception {
        String wanted = Integer.toString(machine);
        await(
                "machine " + client + " reaches " + wanted + " by " + address,
                () -> answers(client, address).equals(wanted));
    }

    /** Waits until a machine's log says something. */
    void awaitLog(int machine, String text) throws Exception {
        await(
                "machine " + machine + " says " + text,
                () -> Files.readString(log(machine)).contains(text));
    }

    /** Waits until a process has ended by itself, or was asked to, with that exit code. */
    void awaitExit(LabProcess process, int exitCode) throws Exception {
        await("the end of " + process.logFile(), () -> !process.isAlive());
        assertThat(process.exitCode()).as("%s", process.logFile()).contains(exitCode);
    }

    /** Waits until something is so; tells all logs when it is not. */
    void await(String wanted, Probe probe) throws Exception {
        Patience.await(wanted, probe, this::logs);
    }

    private String logs() {
        StringBuilder all = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.log")) {
            for (Path file : files) {
                all.append(file.getFileName()).append(":\n").append(Files.readString(file));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return all.toString();
    }

    /** Removes the machines with all that runs on them. */
    @Override
    public void close() throws IOException {
        lab.close();
    }
}
