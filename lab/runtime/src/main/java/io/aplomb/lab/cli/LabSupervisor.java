package io.aplomb.lab.cli;

import io.aplomb.host.events.EventDirectory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.HostSupport;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.cli.LabControlProtocol.LabReply;
import io.aplomb.lab.topology.Topology;
import io.aplomb.linux.Descriptors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The background process that runs a lab. It reports startup on standard output: progress lines,
 * error lines prefixed with {@link #ERROR_PREFIX}, and finally {@link #READY}. After that, its
 * output goes to a log file in the lab's directory.
 */
final class LabSupervisor {
    // The markers are printable, because every command replaces control characters in its output.
    static final String READY = "[lab ready]";
    static final String ERROR_PREFIX = "[lab error]";

    private static final String REQUESTED_REASON = "requested with `lab up --loopback`";

    private final Path directory;
    private final LabOptions options;
    private final PrintStream out;

    LabSupervisor(Path directory, LabOptions options, PrintStream out) {
        this.directory = directory;
        this.options = options;
        this.out = out;
    }

    /** Starts the lab and runs it until a {@code down} request or a signal arrives. */
    int run(String topology, Path aplomb) {
        CountDownLatch stopRequested = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform().unstarted(() -> shutDown(stopRequested, ended)));
        AtomicReference<Function<List<String>, LabReply>> handler =
                new AtomicReference<>(_ -> new LabReply(1, "the lab is starting"));
        Settings settings =
                new Settings(directory, aplomb, List.of(), this::report, options.disks());
        // Open the socket first, so that a second start with this name fails at once.
        try (var _ =
                        LabControlProtocol.serve(
                                LabDirectories.socket(directory),
                                request -> handler.get().apply(request));
                Lab lab = lab(load(topology), settings);
                PublishedPorts ports = PublishedPorts.open(lab);
                LabConsole console = LabConsole.open(lab, directory);
                EventJournal journal = journal()) {
            LabStatusFormatter status =
                    new LabStatusFormatter(directory.getFileName().toString(), lab, ports, console);
            handler.set(
                    new LabRequestHandler(lab, options.mode(), status, journal, stopRequested)
                            ::handle);
            report(status.text());
            report(READY);
            redirectOutputToLog();
            stopRequested.await();
            return 0;
        } catch (IOException failure) {
            String.valueOf(failure.getMessage())
                    .lines()
                    .forEach(line -> report(ERROR_PREFIX + line));
            return 1;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return 1;
        } finally {
            ended.countDown();
        }
    }

    private Topology load(String name) throws IOException {
        Topology topology = PlatformTopology.load(name, options.kept());
        return options.dormant() ? PlatformTopology.dormant(topology) : topology;
    }

    private EventJournal journal() {
        return EventJournal.open(
                Map.of(
                        EventDirectory.VARIABLE,
                        LabEvents.ofSupervisor(directory).toString(),
                        "APLOMB_NODE",
                        directory.getFileName().toString()),
                LabCommand.NAME);
    }

    private Lab lab(Topology topology, Settings settings) throws IOException {
        return options.mode() == IsolationMode.LOOPBACK
                ? Lab.onLoopback(
                        topology, settings, HostSupport.probe().obstacle().orElse(REQUESTED_REASON))
                : Lab.up(topology, settings);
    }

    /** Shutdown hook: stops the lab gracefully before this process exits. */
    private static void shutDown(CountDownLatch stopRequested, CountDownLatch ended) {
        stopRequested.countDown();
        try {
            ended.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(String line) {
        out.println(line);
        if (out.checkError()) {
            throw new IllegalStateException("the process that started the lab has exited");
        }
    }

    private void redirectOutputToLog() throws IOException {
        Path log = Files.createFile(directory.resolve("supervisor.log"));
        int file = Descriptors.openWrite(log.toString());
        Descriptors.dup2(file, 1);
        Descriptors.dup2(file, 2);
        Descriptors.close(file);
    }
}
