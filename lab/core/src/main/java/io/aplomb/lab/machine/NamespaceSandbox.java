package io.aplomb.lab.machine;

import io.aplomb.lab.net.BridgeNetworks;
import io.aplomb.lab.net.NetworkThread;
import io.aplomb.linux.Namespaces;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sandbox made of network, mount, PID, IPC and UTS namespaces. */
final class NamespaceSandbox implements Sandbox {
    /**
     * Leaves the network namespace of the process $0 and the computer's resolv.conf open in the
     * machine's first process, for the builds of a lab that keeps the network.
     */
    private static final String OPEN_NETWORK =
            "[ ! -r /proc/$0/ns/net ] || exec 4</proc/$0/ns/net; [ ! -r /etc/resolv.conf ] || exec 5</etc/resolv.conf; exec \"$@\"";

    /** Where a machine has a JDK whose own path is closed to the accounts of its servers. */
    private static final String MOVED_JDK = "/run/jdk";

    private final String name;
    private final int number;
    private final Path directory;
    private final List<Path> layers;
    private final BridgeNetworks cables;
    private final List<String> addresses;
    private @Nullable Process holder;
    private volatile @Nullable NetworkThread inside;
    private volatile long init;

    /** See {@link LabMachine} for the parameters. */
    NamespaceSandbox(
            String name,
            int number,
            Path directory,
            List<Path> layers,
            BridgeNetworks cables,
            List<String> addresses) {
        this.name = name;
        this.number = number;
        this.directory = directory;
        this.layers = List.copyOf(layers);
        this.cables = cables;
        this.addresses = List.copyOf(addresses);
    }

    /** Returns the machines' JAVA_HOME if this JDK is in a private directory, such as /root. */
    static Optional<String> movedJdk() {
        try {
            for (Path each = Path.of(System.getProperty("java.home")).getParent();
                    each != null;
                    each = each.getParent()) {
                if (!Files.getPosixFilePermissions(each)
                        .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return Optional.of(MOVED_JDK);
                }
            }
            return Optional.empty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public long open() throws IOException {
        Path script = directory.resolve("boot");
        try (InputStream in = NamespaceSandbox.class.getResourceAsStream("boot")) {
            Files.copy(
                    Objects.requireNonNull(in, "boot"),
                    script,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                OPEN_NETWORK,
                                Long.toString(ProcessHandle.current().pid())));
        command.addAll(List.of("unshare", "--net", "--mount", "--uts"));
        command.addAll(List.of("--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"));
        command.addAll(List.of("sh", script.toString(), name, directory.toString()));
        command.add(System.getProperty("java.home"));
        command.add(movedJdk().orElse(""));
        layers.forEach(layer -> command.add(layer.toString()));
        Path errorLog = directory.resolve("boot.log");
        Process started = new ProcessBuilder(command).redirectError(errorLog.toFile()).start();
        holder = started;
        BufferedReader out = started.inputReader();
        if (!"ready".equals(out.readLine())) {
            close();
            throw new IOException(name + " does not boot: " + Files.readString(errorLog).strip());
        }
        long initPid = started.children().findFirst().orElseThrow().pid();
        inside =
                new NetworkThread(
                        name,
                        () -> {
                            Namespaces.enterNetwork(initPid);
                            return initPid;
                        });
        init = initPid;
        connect();
        return initPid;
    }

    private void connect() throws IOException {
        StringBuilder commands = new StringBuilder();
        for (int network = 0; network < addresses.size(); network++) {
            if (!addresses.get(network).isEmpty()) {
                cables.connect(network, number, init);
                commands.append(
                        "address add %s dev eth%d%n".formatted(addresses.get(network), network));
                commands.append("link set eth%d up%n".formatted(network));
            }
        }
        Path input = Files.writeString(directory.resolve("network"), commands);
        ProcessBuilder ip =
                new ProcessBuilder("ip", "-batch", input.toString()).redirectErrorStream(true);
        Process process = call(ip::start);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        LabMachine.awaitExit(name, process);
        if (process.exitValue() != 0) {
            throw new IOException("%s has no network: %s".formatted(name, output.strip()));
        }
    }

    @Override
    public void unplug() throws IOException {
        cables.disconnect(number);
    }

    @Override
    public void close() throws IOException {
        NetworkThread thread = inside;
        if (thread != null) {
            thread.close();
            inside = null;
        }
        long initPid = init;
        init = 0;
        Process running = holder;
        if (running != null) {
            holder = null;
            if (initPid == 0) {
                running.destroyForcibly();
            } else {
                // The parent waits for init, which exits only after all other processes in the
                // namespace.
                Signal.KILL.send(List.of(initPid));
            }
            LabMachine.awaitExit(name, running);
        }
    }

    @Override
    public <T> T call(Callable<T> work) throws IOException {
        NetworkThread thread = inside;
        if (thread == null) {
            throw new IOException(name + " is off");
        }
        return thread.call(work);
    }

    @Override
    public List<String> enterCommand(List<String> options) {
        List<String> command = new ArrayList<>(List.of("nsenter"));
        command.addAll(options);
        command.addAll(List.of("--target", Long.toString(init), "--net", "--mount", "--uts"));
        command.addAll(List.of("--ipc", "--pid", "--"));
        return command;
    }

    @Override
    public List<String> adaptArguments(List<String> arguments) {
        return arguments;
    }

    @Override
    public boolean entersByChild() {
        return true;
    }

    @Override
    public List<Long> processes() throws IOException {
        Object own = Files.getAttribute(namespace(init), "unix:ino");
        List<Long> found = new ArrayList<>();
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            for (ProcessHandle each : (Iterable<ProcessHandle>) all::iterator) {
                if (each.pid() != init && Objects.equals(own, namespaceOf(each.pid()))) {
                    found.add(each.pid());
                }
            }
        }
        found.sort(null);
        return found;
    }

    private static Path namespace(long pid) {
        return Path.of("/proc/" + pid + "/ns/pid");
    }

    private static @Nullable Object namespaceOf(long pid) {
        try {
            return Files.getAttribute(namespace(pid), "unix:ino");
        } catch (IOException gone) {
            return null;
        }
    }

    @Override
    public boolean holds(String address) throws IOException {
        long pid = init;
        if (pid == 0) {
            return false;
        }
        String wanted = "|-- " + address;
        List<String> lines = Files.readAllLines(Path.of("/proc/" + pid + "/net/fib_trie"));
        for (int line = 0; line + 1 < lines.size(); line++) {
            if (lines.get(line).endsWith(wanted)
                    && lines.get(line + 1).contains("/32 host LOCAL")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Path file(Path path) {
        return Path.of("/proc/" + init + "/root" + path);
    }
}
