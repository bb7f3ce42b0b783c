package io.aplomb.lab.demo;

import io.aplomb.host.events.EventDirectory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ParentDeathWatcher;
import io.aplomb.host.process.SelfCommand;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.cli.LabConsole;
import io.aplomb.lab.cli.LabEvents;
import io.aplomb.lab.cli.PublishedPorts;
import io.aplomb.lab.cli.ScopedDirectory;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.progres.DemoOutput;
import io.aplomb.lab.progres.ProgresDemo;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import io.aplomb.monitoring.timeline.Timelines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The demo: the PROGRES platform in a lab. It runs in a child process, which can have the namespace
 * privileges that this one lacks, and which exits whenever this one does.
 */
final class PlatformDemo {

    private static final String TOPOLOGY = "progres";

    /** System property that the launcher sets to its own path in the project directory. */
    private static final String LAUNCHER = "aplomb.program";

    private static final long END_LIMIT_S = 30;

    private static final String[] PROBE = {
        "aplomb", "probe", "http://192.168.112.180/health", "--every", "50ms"
    };
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(10);

    private PlatformDemo() {}

    private static Path launcher() {
        return Path.of(System.getProperty(LAUNCHER, "aplomb")).toAbsolutePath();
    }

    private static Path example() {
        return launcher().resolveSibling("examples").resolve("progres");
    }

    /**
     * Runs the demo in a child process and returns its exit code.
     *
     * @param once whether to exit after the last scenario
     * @throws IOException if the example application is not built
     */
    static int start(boolean once) throws IOException, InterruptedException {
        if (!Files.isDirectory(example().resolve("target/progres"))) {
            throw new IOException(
                    "the example application is not built (%s); build it with `./mvnw -Pjar -pl examples/progres package`"
                            .formatted(example()));
        }
        Path directory = Files.createTempDirectory("aplomb-demo-");
        List<String> program = new ArrayList<>(SelfCommand.command());
        program.addAll(List.of(DemoCommand.PLATFORM, directory.toString(), Boolean.toString(once)));
        // Use a separate session: Ctrl-C reaches only this process, which then stops the child
        // gracefully.
        List<String> command = new ArrayList<>(List.of("setsid", "--wait"));
        command.addAll(IsolationMode.best().command(ScopedDirectory.command(directory, program)));
        Process demo =
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> stop(demo)));
        return demo.waitFor();
    }

    /**
     * Stops the child by closing its standard input, and waits until it has exited and removed its
     * directory.
     */
    private static void stop(Process demo) {
        try {
            demo.getOutputStream().close();
            boolean _ = demo.waitFor(END_LIMIT_S, TimeUnit.SECONDS);
        } catch (IOException gone) {
            // It has already exited.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the demo in this process. Returns whether everything went as expected. */
    static boolean run(Path directory, boolean once, PrintStream out)
            throws IOException, InterruptedException {
        ParentDeathWatcher.watch();
        DemoOutput output = new DemoOutput(out, System.nanoTime());
        Topology topology = Topologies.load(TOPOLOGY);
        output.heading(topology.about());
        topology.leftOut()
                .forEach(each -> output.note("left out: " + each.part() + ": " + each.reason()));
        Settings settings = new Settings(directory, launcher(), List.of(), output::event);
        Map<String, String> journalHere =
                Map.of(EventDirectory.VARIABLE, LabEvents.ofSupervisor(directory).toString());
        try (Lab lab = startLab(topology, settings, output);
                PublishedPorts ports = PublishedPorts.open(lab);
                LabConsole console = LabConsole.open(lab, directory);
                EventJournal journal = EventJournal.open(journalHere, "demo")) {
            ProgresDemo demo =
                    new ProgresDemo(
                            lab,
                            example(),
                            output,
                            (kind, title) -> journal.emit(kind, "", title, Map.of()));
            demo.awaitHealthy();
            output.event("The platform is up. For your browser, while it lasts:");
            console.statusLines().forEach(output::note);
            ports.describe().forEach(output::note);
            long startMs = System.currentTimeMillis();
            // The students report how long they waited but not when, so run a probe as well.
            LabProcess probe = lab.machine("student").start(PROBE);
            boolean good = demo.run();
            probe.stop(PROBE_LIMIT);
            output.heading(
                    "The most severe incidents, across all layers and machines (aplomb timeline)");
            Timelines.worstIncident(LabEvents.directories(directory), startMs, false)
                    .lines()
                    .forEach(output::note);
            output.heading(conclusion(good, lab));
            if (!once) {
                console.statusLines().forEach(output::note);
                ports.describe().forEach(output::note);
                output.note("The platform stays up for you to try. Ctrl-C ends it.");
                new CountDownLatch(1).await();
            }
            return good;
        }
    }

    /** Starts the lab with networks if possible, otherwise on loopback addresses. */
    private static Lab startLab(Topology topology, Settings settings, DemoOutput output)
            throws IOException {
        Optional<String> whyNoNetworks = IsolationMode.whyNoNetworks();
        if (whyNoNetworks.isEmpty()) {
            return Lab.up(topology, settings);
        }
        output.heading("The demo runs on loopback addresses, without VRRP and the cluster");
        output.note("reason: " + whyNoNetworks.get());
        ProgresDemo.LEFT_OUT_ON_LOOPBACK.forEach(each -> output.note("left out: " + each));
        return Lab.onLoopback(topology, settings, whyNoNetworks.get());
    }

    private static String conclusion(boolean good, Lab lab) {
        if (!good) {
            return "NOT as it must be: see the lines marked WRONG above";
        }
        return lab.hasNetworks()
                ? "Done: everything failed once, and no registration was lost"
                : "Done: no registration was lost; VRRP and the cluster were left out (see above)";
    }
}
