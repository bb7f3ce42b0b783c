package io.aplomb.lab.cli;

import io.aplomb.host.events.EventDirectory;
import io.aplomb.host.process.SelfCommand;
import io.aplomb.lab.HostSupport;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.topology.Topology;
import io.aplomb.linux.Processes;
import io.aplomb.platform.apply.Source;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Implements {@code aplomb lab up}: starts a lab's supervisor process and relays its progress. */
final class LabStart {
    private static final long END_LIMIT_S = 60;
    private static final int PAUSE_MS = 20;

    /** Environment variables that describe the host and must not reach the machines. */
    static final Set<String> HOST_VARIABLES =
            Set.of(EventDirectory.VARIABLE, "APLOMB_NODE", "APLOMB_STATE");

    private final LabDirectories labs;
    private final LabPlatforms platforms;
    private final PrintStream out;
    private final PrintStream err;

    LabStart(LabDirectories labs, LabPlatforms platforms, PrintStream out, PrintStream err) {
        this.platforms = platforms;
        this.labs = labs;
        this.out = out;
        this.err = err;
    }

    /**
     * Starts a lab and waits until it is ready, or has failed and been removed.
     *
     * @param name the lab's name; empty to use the topology's
     * @param empty whether to leave the machines of a platform file without the platform
     * @return the exit code
     */
    int start(String argument, String name, LabOptions options, boolean empty) throws IOException {
        if (options.disks() && (options.mode() != IsolationMode.HERE || Processes.getuid() != 0)) {
            throw new IOException(
                    "--disks needs root and namespaces; without it, a power cut keeps unsynced writes");
        }
        String topologyName =
                DemoFiles.NAMED_PLATFORMS.contains(argument)
                        ? DemoFiles.platform(argument).toString()
                        : argument;
        boolean platform = PlatformTopology.isPlatformFile(topologyName);
        if (!platform && (empty || !options.kept().isEmpty())) {
            throw new IOException(
                    "--empty and --keep need a platform file, but %s is not one"
                            .formatted(argument));
        }
        if (platform && !empty) {
            // A missing local file is reported before any machine boots.
            Source _ = Source.read(topologyName);
        }
        Optional<Path> directory = boot(topologyName, name, options);
        if (directory.isEmpty()) {
            return 1;
        }
        return platform && !empty ? platforms.build(directory.get(), topologyName) : 0;
    }

    /**
     * Starts the machines of a lab, without building a platform on them.
     *
     * @return its directory, or empty if it has failed and been removed
     */
    Optional<Path> boot(String topologyName, String name, LabOptions options) throws IOException {
        Topology topology = PlatformTopology.load(topologyName, options.kept());
        if (PlatformTopology.isPlatformFile(topologyName)
                && options.mode() == IsolationMode.LOOPBACK) {
            throw new IOException(
                    "the lab of a platform file needs networks"
                            + HostSupport.probe()
                                    .obstacle()
                                    .map(reason -> ", but " + reason)
                                    .orElse(""));
        }
        String lab = name.isEmpty() ? topology.name() : name;
        if (!Topology.isName(lab)) {
            throw new IOException(
                    "'%s' cannot be the name of a lab: use up to 31 of a-z, 0-9 and -"
                            .formatted(lab));
        }
        if (labs.isUp(lab)) {
            throw new IOException(
                    "%s is up already; `aplomb lab down %s` ends it, --name starts another one"
                            .formatted(lab, lab));
        }
        Path directory = labs.create(options.mode()).directory(lab);
        Process supervisor = startSupervisor(directory, topologyName, options);
        try (BufferedReader lines = supervisor.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals(LabSupervisor.READY)) {
                    return Optional.of(directory);
                }
                if (line.startsWith(LabSupervisor.ERROR_PREFIX)) {
                    err.println(line.substring(LabSupervisor.ERROR_PREFIX.length()));
                } else {
                    out.println(line);
                }
            }
            awaitEnd(directory);
            return Optional.empty();
        }
    }

    private static Process startSupervisor(Path directory, String topology, LabOptions options)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid"));
        List<String> program = new ArrayList<>(SelfCommand.command());
        program.addAll(List.of(LabCommand.SUPERVISOR, directory.toString(), topology));
        program.addAll(options.arguments());
        command.addAll(options.mode().command(ScopedDirectory.command(directory, program)));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectErrorStream(true);
        builder.environment().keySet().removeAll(HOST_VARIABLES);
        return builder.start();
    }

    /** Waits until a lab's directory has been removed, for as long as that frees space. */
    static void awaitEnd(Path directory) throws IOException {
        File parent = directory.resolveSibling(".").toFile();
        long mostFreeBytes = -1;
        long deadlineNs = 0;
        while (Files.exists(directory)) {
            long freeBytes = parent.getFreeSpace();
            if (freeBytes > mostFreeBytes) {
                mostFreeBytes = freeBytes;
                deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_LIMIT_S);
            }
            if (System.nanoTime() > deadlineNs) {
                throw new IOException("the lab does not stop; its directory is " + directory);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
