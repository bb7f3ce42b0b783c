package io.aplomb.lab.cli;

import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.ConsoleTunnel;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.cli.SiteRuns;
import io.aplomb.platform.cli.Target;
import io.aplomb.platform.drill.run.LabControl;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.node.MachineClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;

/** The {@link Target} of a command line with {@code --lab}. */
public record LabPlatforms(Map<String, String> environment, PrintStream out, PrintStream err) {
    private static final int FAILED = 1;
    private static final Duration DAEMON_LIMIT = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;

    /** Runs a command on a machine of the lab, and returns its exit code. */
    public int run(Invocation invocation) throws IOException, InterruptedException {
        LabDirectories labs = LabDirectories.of(environment);
        if (invocation.command().equals("rebuild")) {
            return new RebuildRehearsal(this, labs).run(invocation);
        }
        String name = invocation.lab().orElse("");
        if (!invocation.readsFile()
                && invocation.fileOption().isEmpty()
                && (!name.isEmpty() || !Files.exists(Path.of(invocation.file())))) {
            Path lab = labs.directory(LabCommand.selectLab(labs, name));
            List<String> machines = invocation.machine().map(List::of).orElse(running(lab));
            return run(lab, firstMember(lab, machines), invocation);
        }
        PlatformFile file = Source.describe(invocation.file());
        if (name.isEmpty() && labs.isUp(file.main().name())) {
            name = file.main().name();
        }
        Path lab = labs.directory(LabCommand.selectLab(labs, name));
        List<String> tokens = invocation.localArguments();
        return switch (invocation.command()) {
            case "plan" -> runOnSites(lab, file.sites(), tokens);
            case "apply" -> SiteRuns.run(file.sites(), site -> apply(lab, site, tokens));
            case "drill" ->
                    runOn(
                            lab,
                            PlatformTopology.CLIENT,
                            invocation
                                    .with(PlatformSpec.LAB_DIRECTORY + "=" + lab)
                                    .localArguments());
            default -> run(lab, firstMember(lab, Target.machines(invocation, file)), invocation);
        };
    }

    private int run(Path lab, String machine, Invocation invocation)
            throws IOException, InterruptedException {
        return ConsoleTunnel.isNeeded(invocation)
                ? ConsoleTunnel.of(invocation, out)
                        .run(machine, command(lab, machine, ConsoleTunnel.ARGUMENTS))
                : runOn(lab, machine, invocation.localArguments());
    }

    /** The execution of a command line at its {@link Target}. */
    public interface Dispatch {
        /** Runs the command, and returns its exit code. */
        int run(Invocation invocation) throws IOException, InterruptedException;
    }

    /** Runs a command that {@linkplain Invocation#restoresInLab restores backups in a lab}. */
    public int runOnBackups(Invocation invocation, Dispatch dispatch)
            throws IOException, InterruptedException {
        return invocation.has(PlatformSpec.REHEARSE)
                ? new ReleaseRehearsal(this, LabDirectories.of(environment)).run(invocation)
                : new StagingRefresh(this).run(invocation, dispatch);
    }

    /** Returns the client of a node's daemon, or fails if that is not running. */
    static MachineClient runningNode(Path lab, String node) throws IOException {
        SocketLabControl control = new SocketLabControl(lab);
        if (!control.runsDaemon(node)) {
            throw new IOException("Aplomb is not running on " + node);
        }
        return control.cluster(node).local();
    }

    private OptionalInt apply(Path lab, Platform site, List<String> arguments) throws IOException {
        if (site.link().isPresent() && Collections.disjoint(running(lab), site.nodes())) {
            err.printf("Warning: %s is left out, because its machines are off%n", site.name());
            return OptionalInt.empty();
        }
        return OptionalInt.of(runOn(lab, firstMember(lab, site.nodes()), arguments));
    }

    private static List<String> running(Path lab) throws IOException {
        return List.of(new SocketLabControl(lab).ask(List.of("running")).split("\0", -1));
    }

    /** Returns the first of some machines that is on and, if any is, in a cluster. */
    private static String firstMember(Path lab, List<String> machines) throws IOException {
        List<String> on = machines.stream().filter(running(lab)::contains).toList();
        return on.stream()
                .filter(each -> Files.exists(new SocketLabControl(lab).state(each).membership()))
                .findFirst()
                .orElse(on.isEmpty() ? machines.getFirst() : on.getFirst());
    }

    /** Returns the control of the lab in a directory, for a drill on its client. */
    public static LabControl control(Path lab) {
        return new SocketLabControl(lab);
    }

    /** Builds a platform on the machines of a lab that has just started. */
    int build(Path lab, String fileName) throws IOException {
        PlatformFile file = Source.read(fileName).contents();
        List<Platform> runs = new ArrayList<>(file.sites());
        // The first round links the sites, and in the second the recovery site gets its copies.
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
            int code = runOn(lab, firstMember(lab, site.nodes()), arguments);
            if (code != 0) {
                return code;
            }
        }
        return 0;
    }

    /** Runs Aplomb on a machine, in this directory and at this terminal. */
    int runOn(Path lab, String machine, List<String> arguments) throws IOException {
        try {
            return command(lab, machine, arguments).inheritIO().start().waitFor();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Returns the command that runs Aplomb on a machine, once its daemon has started. */
    private ProcessBuilder command(Path lab, String machine, List<String> arguments)
            throws IOException, InterruptedException {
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
        SocketLabControl control = new SocketLabControl(lab);
        List<String> command = List.of(control.ask(request).split("\0", -1));
        out.flush();
        if (control.runsDaemon(machine) && Files.exists(control.state(machine).path())) {
            awaitDaemon(control.state(machine).socket());
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeAll(LabStart.HOST_VARIABLES);
        return builder;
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
