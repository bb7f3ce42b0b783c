package io.aplomb.lab.demo;

import io.aplomb.host.events.EventDirectory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ParentDeathWatcher;
import io.aplomb.host.process.SelfCommand;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.lab.HostSupport;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.lab.Lab.Settings;
import io.aplomb.lab.cli.DemoFiles;
import io.aplomb.lab.cli.LabConsole;
import io.aplomb.lab.cli.LabEvents;
import io.aplomb.lab.cli.LabPlatforms;
import io.aplomb.lab.cli.PublishedPorts;
import io.aplomb.lab.cli.ScopedDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The demo: the PROGRES platform in a lab. It runs in a child process, which can have the namespace
 * privileges that this one lacks, and which exits whenever this one does.
 */
final class PlatformDemo {

    private static final long END_LIMIT_S = 30;

    /** Runs a program with a file system in memory on the directory $0. */
    private static final String ON_TMPFS = "mount -t tmpfs -o mode=700 tmpfs \"$0\" && exec \"$@\"";

    private PlatformDemo() {}

    /**
     * Runs the demo in a child process and returns its exit code.
     *
     * @param options the options of the command
     * @throws IOException if the example application is not built
     */
    static int start(List<String> options) throws IOException, InterruptedException {
        if (!Files.isDirectory(DemoFiles.example().resolve("target/progres"))) {
            throw new IOException(
                    "the example application is not built (%s); build it with `./mvnw -Pjar -pl examples/progres package`"
                            .formatted(DemoFiles.example()));
        }
        // The name is short, because the path of a machine's socket must fit into 107 bytes.
        String name = "aplomb-demo-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        Path directory = temporary.resolve(name);
        List<String> program = new ArrayList<>(SelfCommand.command());
        // As on the machines, the optimizing compiler would cost more time than it saves.
        program.add(1, "-XX:TieredStopAtLevel=1");
        program.addAll(List.of(DemoCommand.PLATFORM, directory.toString()));
        program.addAll(options);
        IsolationMode mode = IsolationMode.best();
        if (mode != IsolationMode.LOOPBACK && !holdsLab(mode, temporary)) {
            program.addAll(
                    0, List.of("unshare", "--mount", "sh", "-c", ON_TMPFS, directory.toString()));
        }
        // Use a separate session: Ctrl-C reaches only this process, which then stops the child
        // gracefully.
        Path setsid = SystemPrograms.find("setsid", "util-linux");
        List<String> command = new ArrayList<>(List.of(setsid.toString(), "--wait"));
        command.addAll(mode.command(ScopedDirectory.command(directory, program)));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT);

        Process demo = builder.start();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> stop(demo)));
        return demo.waitFor();
    }

    /** Returns whether the file system of a directory allows overlays and the start of programs. */
    private static boolean holdsLab(IsolationMode mode, Path directory) throws IOException {
        return HostSupport.allowsPrograms(directory)
                && HostSupport.whyUnsuitable(mode, directory).isEmpty();
    }

    /**
     * Stops the child by closing its standard input, and waits until it has exited and removed its
     * directory.
     */
    private static void stop(Process demo) {
        try {
            demo.getOutputStream().close();
            demo.waitFor(END_LIMIT_S, TimeUnit.SECONDS);
        } catch (IOException gone) {
            // It has already exited.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs the demo in this process. Returns whether everything went as expected.
     *
     * @param keep whether the platform stays up after the result
     * @param files whether to add shared files
     */
    static boolean run(Path directory, boolean keep, boolean files, PrintStream out)
            throws IOException, InterruptedException {
        ParentDeathWatcher.watch();
        DemoOutput output = new DemoOutput(out, System.nanoTime());
        Settings settings = new Settings(directory, DemoFiles.launcher(), List.of(), output::event);
        HostSupport host = HostSupport.probe();
        if (host.obstacle().isPresent()) {
            return LoopbackDemo.run(settings, host, output);
        }
        Map<String, String> journalHere =
                Map.of(EventDirectory.VARIABLE, LabEvents.ofSupervisor(directory).toString());
        try (EventJournal journal = EventJournal.open(journalHere, "demo")) {
            DrilledDemo demo = new DrilledDemo(directory, files, output);
            try (Lab lab = demo.start(settings);
                    PublishedPorts ports = PublishedPorts.open(lab)) {
                demo.apply();
                output.event("The platform is up. For your browser, while it lasts:");
                ports.describe().forEach(output::note);
                try (LabConsole console = LabConsole.open(lab, directory);
                        Closeable _ =
                                LabPlatforms.serveDrill(lab, directory, ports, console, journal)) {
                    console.statusLines().forEach(output::note);
                    boolean good = demo.run(lab);
                    if (keep) {
                        ports.describe().forEach(output::note);
                        console.statusLines().forEach(output::note);
                        output.note("The platform stays up for you to try. Ctrl-C ends it.");
                        new CountDownLatch(1).await();
                    }
                    return good;
                }
            }
        }
    }
}
