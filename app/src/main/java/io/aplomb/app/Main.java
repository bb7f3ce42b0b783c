package io.aplomb.app;

import io.aplomb.balancer.service.HaproxyProgram;
import io.aplomb.balancer.service.cli.ProxyRun;
import io.aplomb.base.text.TerminalFilter;
import io.aplomb.cache.service.CacheCommand;
import io.aplomb.cache.varnishd.VarnishdRun;
import io.aplomb.cluster.cli.client.ClusterRun;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.cluster.cli.simulate.SimulateRun;
import io.aplomb.daemon.DaemonRun;
import io.aplomb.daemon.config.ConfigurationCommand;
import io.aplomb.daemon.lvs.ProxyTables;
import io.aplomb.daemon.status.StatusCommand;
import io.aplomb.host.process.HeapLimiter;
import io.aplomb.host.process.ProcessName;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.TemporaryDirectory;
import io.aplomb.monitoring.cli.MonRun;
import io.aplomb.monitoring.cli.MoncmdRun;
import io.aplomb.vip.cli.VrrpRun;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Entry point of the {@code aplomb} program. */
public final class Main {
    /** The commands that run for long with the serial collector, and can afford its pauses. */
    private static final Set<String> SERVICES =
            Set.of(DaemonRun.NAME, CommandLineProgram.MON, "console", "lab-supervisor");

    /**
     * The commands whose standard output is not filtered. The first two draw on the screen, and
     * filter the texts that they quote. The last prints the administrator's own files, which must
     * stay exact.
     */
    private static final Set<String> UNFILTERED =
            Set.of("top", "crm_mon", ConfigurationCommand.NAME);

    /**
     * The commands that read or copy releases, and so produce garbage in proportion to their size.
     */
    private static final Set<String> COPYING = Set.of("plan", "apply", "machine", "rebuild");

    private Main() {}

    /** Runs the command given by the arguments and exits with its exit code. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    static int execute(String[] arguments) {
        TemporaryDirectory.secure();
        if (arguments.length > 0 && arguments[0].equals(CommandLineProgram.PROXY)) {
            ProcessSignals.useDefaultSigint();
        } else {
            ProcessName.apply();
        }
        if (arguments.length > 0
                && (SERVICES.contains(arguments[0]) || COPYING.contains(arguments[0]))) {
            HeapLimiter.start();
        }
        int command = CommandLineProgram.commandIndex(arguments);
        boolean exact = command >= 0 && UNFILTERED.contains(arguments[command]);
        PrintStream out = exact ? System.out : filtered(FileDescriptor.out, System.out);
        PrintStream err = filtered(FileDescriptor.err, System.err);
        try {
            return run(arguments, System.getenv(), out, err);
        } catch (OutOfMemoryError exhausted) {
            err.println(HeapLimiter.describe(exhausted));
            return 1;
        }
    }

    /**
     * Returns a stream through which no text of an application, a client or a database can command
     * a terminal. Pipes and files are filtered too, because {@code tail} or {@code ssh} may show
     * them.
     */
    private static PrintStream filtered(FileDescriptor descriptor, PrintStream standard) {
        return new PrintStream(
                new TerminalFilter(new FileOutputStream(descriptor), TerminalFilter.Mode.TEXT),
                true,
                standard.charset());
    }

    static int run(
            String[] arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        return program(environment, out, err).run(arguments);
    }

    static CommandLineProgram program(
            Map<String, String> environment, PrintStream out, PrintStream err) {
        return new CommandLineProgram(
                foreign(environment, out, err),
                command ->
                        new DaemonRun(environment, ProcessSignals::installForCluster, err)
                                .run(command),
                out,
                err);
    }

    private static Map<String, ToIntFunction<List<String>>> foreign(
            Map<String, String> environment, PrintStream out, PrintStream err) {
        Map<String, ToIntFunction<List<String>>> commands = new HashMap<>();
        commands.put(
                CommandLineProgram.PROXY,
                arguments ->
                        new ProxyRun(
                                        Engine.program(),
                                        environment,
                                        ProcessSignals::installForProxy,
                                        out,
                                        err,
                                        ProgramVersion.number())
                                .run(arguments));
        commands.put(
                CommandLineProgram.VRRP,
                arguments ->
                        new VrrpRun(
                                        environment,
                                        ProcessSignals::installForVrrp,
                                        () ->
                                                new ProxyTables(
                                                        new HaproxyProgram(ProgramVersion.number()),
                                                        environment),
                                        out,
                                        err)
                                .run(arguments));
        commands.put(
                CommandLineProgram.CACHE,
                arguments ->
                        CacheCommand.accepts(arguments)
                                ? new CacheCommand(environment, out, err).run(arguments)
                                : new VarnishdRun(
                                                environment,
                                                ProcessSignals::installForMon,
                                                out,
                                                err,
                                                ProgramVersion.number())
                                        .run(arguments));
        commands.put(
                CommandLineProgram.MON,
                arguments ->
                        new MonRun(environment, ProcessSignals::installForMon, out, err)
                                .run(arguments));
        commands.put(
                CommandLineProgram.MONCMD,
                arguments -> new MoncmdRun(environment, out, err).run(arguments));
        commands.put(
                CommandLineProgram.SIMULATE,
                arguments ->
                        new SimulateRun(environment, System.in, out, err, Instant::now)
                                .run(arguments));
        commands.putAll(cluster(environment, out, err));
        return commands;
    }

    private static Map<String, ToIntFunction<List<String>>> cluster(
            Map<String, String> environment, PrintStream out, PrintStream err) {
        Map<String, ToIntFunction<List<String>>> commands = new HashMap<>();
        for (String program : ClusterUsage.programs()) {
            commands.put(
                    program,
                    arguments -> clusterRun(environment, out, err).run(program, arguments));
        }
        for (String subcommand : ClusterUsage.pcsSubcommands()) {
            commands.put(
                    subcommand,
                    arguments -> {
                        List<String> all = new ArrayList<>(arguments);
                        all.addFirst(subcommand);
                        return clusterRun(environment, out, err).run("pcs", all);
                    });
        }

        ToIntFunction<List<String>> pcsStatus =
                Objects.requireNonNull(commands.get(CommandLineProgram.STATUS));
        commands.put(
                CommandLineProgram.STATUS,
                arguments -> new StatusCommand(environment, pcsStatus, out, err).run(arguments));
        return commands;
    }

    private static ClusterRun clusterRun(
            Map<String, String> environment, PrintStream out, PrintStream err) {
        return new ClusterRun(environment, System.in, out, err, Engine.agents(environment));
    }
}
