package io.aplomb.lab.cli;

import io.aplomb.host.events.EventFolder;
import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.Ground;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.cli.LabLine.Answer;
import io.aplomb.lab.topology.Topologies;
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

/** The background process that runs a lab. It reports startup on standard output: progress lines, error lines prefixed with {@link #WRONG}, and finally {@link #READY}. After that, its output goes to a log file in the lab's directory. */
final class LabSupervisor {
    static final String READY = "\u0004";
    static final String WRONG = "\u0015";

    private static final String AS_ASKED = "requested with `lab up --loopback`";

    private final Path folder;
    private final Ground ground;
    private final PrintStream out;

    LabSupervisor(Path folder, Ground ground, PrintStream out) {
        this.folder = folder;
        this.ground = ground;
        this.out = out;
    }

    /** Starts the lab and runs it until a {@code down} request or a signal arrives. */
    int run(String topology, Path aplomb) {
        CountDownLatch end = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> end(end, ended)));
        AtomicReference<Function<List<String>, Answer>> orders =
                new AtomicReference<>(_ -> new Answer(1, "the lab is starting"));
        Settings settings = new Settings(folder, aplomb, List.of(), this::tell);
        // Open the socket first, so that a second start with this name fails at once.
        try (var _ = LabLine.serve(LabFolders.socket(folder), order -> orders.get().apply(order));
                Lab lab = lab(Topologies.load(topology), settings);
                PublishedPorts ports = PublishedPorts.open(lab);
                LabConsole console = LabConsole.open(lab, folder);
                EventJournal journal = journal()) {
            LabStatus status = new LabStatus(folder.getFileName().toString(), lab, ports, console);
            orders.set(new LabOrders(lab, ground, status, journal, end)::carryOut);
            tell(status.text());
            tell(READY);
            keepTheLog();
            end.await();
            return 0;
        } catch (IOException failure) {
            String.valueOf(failure.getMessage()).lines().forEach(line -> tell(WRONG + line));
            return 1;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return 1;
        } finally {
            ended.countDown();
        }
    }

    private EventJournal journal() {
        return EventJournal.open(
                Map.of(
                        EventFolder.VARIABLE,
                        LabEvents.ofKeeper(folder).toString(),
                        "APLOMB_NODE",
                        folder.getFileName().toString()),
                LabCommand.NAME);
    }

    private Lab lab(Topology topology, Settings settings) throws IOException {
        return ground == Ground.LOOPBACK
                ? Lab.onLoopback(topology, settings, Ground.whyNoNetworks().orElse(AS_ASKED))
                : Lab.up(topology, settings);
    }

    /** Shutdown hook: stops the lab gracefully before this process exits. */
    private static void end(CountDownLatch end, CountDownLatch ended) {
        end.countDown();
        try {
            ended.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void tell(String line) {
        out.println(line);
        if (out.checkError()) {
            throw new IllegalStateException("the process that started the lab has exited");
        }
    }

    private void keepTheLog() throws IOException {
        Path log = Files.createFile(folder.resolve("supervisor.log"));
        int file = Descriptors.openWrite(log.toString());
        Descriptors.dup2(file, 1);
        Descriptors.dup2(file, 2);
        Descriptors.close(file);
    }
}
