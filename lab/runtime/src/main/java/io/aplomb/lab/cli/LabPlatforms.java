package io.aplomb.lab.cli;

import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.PlatformCommands;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.ParseResult;

/** The platform commands, which run on the machines of a lab if they have the option for that. */
public record LabPlatforms(Map<String, String> environment, PrintStream out, PrintStream err) {
    private static final int FAILED = 1;
    private static final Duration DAEMON_LIMIT = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;

    /** Runs one of the commands of {@link PlatformSpec}, and returns its exit code. */
    public int run(ParseResult command) {
        if (!command.hasMatchedOption(PlatformSpec.LAB)) {
            return new PlatformCommands(environment, SocketLabControl::new, System.in, out, err)
                    .run(command);
        }
        try {
            if (command.commandSpec().name().equals("rebuild")) {
                return new RebuildRehearsal(this, LabDirectories.of(environment)).run(command);
            }
            PlatformFile file = Source.read(PlatformSpec.file(command)).contents();
            LabDirectories labs = LabDirectories.of(environment);
            String name = file.main().name();
            Path lab =
                    labs.directory(
                            LabCommand.selectLab(
                                    labs,
                                    PlatformSpec.labName(command)
                                            .orElse(labs.isUp(name) ? name : "")));
            List<String> arguments = new ArrayList<>(PlatformSpec.withoutLab(command));
            if (command.commandSpec().name().equals("drill")) {
                arguments.addAll(List.of(PlatformSpec.LAB_DIRECTORY, lab.toString()));
                return runOn(lab, PlatformTopology.CLIENT, arguments);
            }
            return runOnSites(lab, file.sites(), arguments);
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
            return FAILED;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Builds a platform on the machines of a lab that has just started. */
    int build(Path lab, String fileName) throws IOException {
        PlatformFile file = Source.read(fileName).contents();
        List<Platform> runs = new ArrayList<>(file.sites());
        // The first round links the sites, and in the second each consents to the copies.
        file.recovery().ifPresent(_ -> runs.addAll(file.sites()));
        int code = runOnSites(lab, runs, List.of("apply", fileName));
        if (code != 0) {
            err.printf(
                    "The lab is still up. To go on: aplomb apply %s --lab. To remove it: aplomb lab down%n",
                    fileName);
        }
        return code;
    }

    private int runOnSites(Path lab, List<Platform> sites, List<String> arguments)
            throws IOException {
        for (Platform site : sites) {
            int code = runOn(lab, site.nodes().getFirst(), arguments);
            if (code != 0) {
                return code;
            }
        }
        return 0;
    }

    /** Runs Aplomb on a machine, in this directory and at this terminal. */
    int runOn(Path lab, String machine, List<String> arguments) throws IOException {
        List<String> request =
                new ArrayList<>(
                        List.of(
                                "enter",
                                machine,
                                "env",
                                "-C",
                                Path.of("").toAbsolutePath().toString(),
                                "aplomb"));
        request.addAll(arguments);
        List<String> command = List.of(new SocketLabControl(lab).ask(request).split("\0", -1));
        out.flush();
        try {
            if (!machine.equals(PlatformTopology.CLIENT)) {
                awaitDaemon(new SocketLabControl(lab).state(machine).socket());
            }
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            builder.environment().keySet().removeAll(LabStart.HOST_VARIABLES);
            return builder.start().waitFor();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Returns the cluster as a machine of the lab in a directory sees it, once its daemon runs. */
    public static Cluster cluster(Path lab, String machine) throws InterruptedException {
        SocketLabControl power = new SocketLabControl(lab);
        awaitDaemon(power.state(machine).socket());
        return power.cluster(machine);
    }

    /**
     * Serves the requests with which a drill controls a lab of this process, until it is closed.
     */
    public static Closeable serveDrill(
            Lab lab, Path directory, PublishedPorts ports, LabConsole console, EventJournal journal)
            throws IOException {
        LabStatusFormatter status =
                new LabStatusFormatter(lab.topology().name(), lab, ports, console);
        LabRequestHandler handler =
                new LabRequestHandler(
                        lab, IsolationMode.HERE, status, journal, new CountDownLatch(1));
        return LabControlProtocol.serve(LabDirectories.socket(directory), handler::handle);
    }

    /** A daemon opens this socket a moment after the port that the lab waits for. */
    private static void awaitDaemon(Path socket) throws InterruptedException {
        long endNs = System.nanoTime() + DAEMON_LIMIT.toNanos();
        while (!Files.exists(socket) && System.nanoTime() - endNs < 0) {
            Thread.sleep(POLL_MS);
        }
    }
}
