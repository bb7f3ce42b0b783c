package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.cluster.pcs.ShellQuoting;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.daemon.config.ConfigurationCommand;
import io.aplomb.daemon.console.AplombPlatform;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.node.MachineClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The cluster behind a daemon's admin socket. Thread-safe. */
public final class DaemonCluster implements Cluster {
    private static final long POLL_MS = 200;

    private final Path socket;
    private final String self;
    private final String user;
    private final AplombPlatform platform;
    private final Consumer<String> progress;

    /**
     * Creates the client, without connecting.
     *
     * @param environment locates the daemon, and names its machine and the user
     * @param progress receives the lines that commands print
     */
    public DaemonCluster(Map<String, String> environment, Consumer<String> progress) {
        this.socket = StateDirectory.of(environment).socket();
        this.self = EventJournal.nodeName(environment);
        this.user = environment.getOrDefault("SUDO_USER", environment.getOrDefault("USER", "root"));
        this.platform = new AplombPlatform(environment);
        this.progress = progress;
    }

    /** Returns the name of the daemon's machine. */
    public String self() {
        return self;
    }

    @Override
    public PlatformSnapshot snapshot() throws IOException {
        return platform.snapshot();
    }

    @Override
    public MachineClient machine(String name) {
        return new MachineClient(platform.daemons(), name);
    }

    @Override
    public MachineClient local() {
        return machine(self);
    }

    @Override
    public Map<String, Map<String, String>> files() throws IOException {
        Map<String, Map<String, String>> files = new HashMap<>();
        for (Document each : platform.documents()) {
            String name = each.name().name();
            if (name.equals(Desired.HAPROXY) || name.equals(Desired.VCL)) {
                files.computeIfAbsent(each.name().machine(), _ -> new HashMap<>())
                        .put(name, platform.text(each.name(), Optional.empty()));
            }
        }
        return files;
    }

    @Override
    public void run(List<String> command, Map<String, String> files) throws IOException {
        run(command, files, files.isEmpty() ? progress : _ -> {});
    }

    @Override
    public List<String> output(List<String> command) throws IOException {
        List<String> lines = new ArrayList<>();
        run(command, Map.of("-", ""), lines::add);
        return lines;
    }

    private void run(List<String> command, Map<String, String> files, Consumer<String> lines)
            throws IOException {
        List<String> arguments = new ArrayList<>(command);
        if (ClusterUsage.pcsSubcommands().contains(command.getFirst())) {
            arguments.addFirst("pcs");
        }
        StepCaller caller =
                new StepCaller(
                        new AdminRequest(arguments, Map.of("USER", user), 0, 0), files, lines);
        if (AdminClient.execute(socket, caller) != 0) {
            throw new IOException(
                    "aplomb %s:\n%s".formatted(ShellQuoting.line(command), caller.errors()));
        }
    }

    @Override
    public void configure(String file, String text, List<String> machines, int watchS)
            throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> command =
                new ArrayList<>(List.of("apply", "-", file, "--on", String.join(",", machines)));
        command.addAll(List.of("--watch", Integer.toString(watchS), "--message", "aplomb apply"));
        if (text.isEmpty()) {
            command.add("--force"); // removes the file
        }
        int code =
                new ConfigurationCommand(
                                platform.configurations(),
                                user,
                                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                                printer,
                                printer)
                        .run(command);
        if (code != 0) {
            throw new IOException(output.toString(StandardCharsets.UTF_8).strip());
        }
    }

    @Override
    public void act(Action.OfServer action) throws IOException {
        ActionOutcome outcome = platform.act(action, user);
        if (!outcome.done()) {
            throw new IOException(outcome.text());
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void pause() throws InterruptedException {
        Thread.sleep(POLL_MS);
    }
}
