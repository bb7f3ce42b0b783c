package io.aplomb.app;

import io.aplomb.balancer.service.cli.ProxyUsage;
import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.cache.service.CacheCommand;
import io.aplomb.cluster.cli.client.ClusterRun;
import io.aplomb.cluster.cli.command.LinksCommand;
import io.aplomb.cluster.cli.simulate.ExplainCommand;
import io.aplomb.daemon.DaemonRun;
import io.aplomb.daemon.capability.Capabilities;
import io.aplomb.daemon.config.ConfigurationCommand;
import io.aplomb.daemon.console.ConsoleCommand;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.platform.LogsCommand;
import io.aplomb.daemon.report.ReportCommand;
import io.aplomb.doctor.DoctorCommand;
import io.aplomb.doctor.LocalDiagnostics;
import io.aplomb.doctor.hostconfig.HostConfigurator;
import io.aplomb.doctor.hostconfig.SystemCommand;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.logging.LogFormat;
import io.aplomb.host.logging.Logging;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.text.MessageLanguage;
import io.aplomb.lab.cli.LabCommand;
import io.aplomb.lab.cli.LabEvents;
import io.aplomb.lab.cli.LabPlatforms;
import io.aplomb.lab.demo.DemoCommand;
import io.aplomb.monitoring.report.AvailabilityCommand;
import io.aplomb.monitoring.timeline.ProbeCommand;
import io.aplomb.monitoring.timeline.TimelineCommand;
import io.aplomb.platform.cli.BackupRestoreCommand;
import io.aplomb.platform.cli.DataCommands;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformCommands;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.cli.PortableCommands;
import io.aplomb.platform.cli.RotateCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The top-level command line, with its commands, help and shell completion. Invalid arguments give
 * exit code 1.
 *
 * <p>Some commands parse their own arguments. {@code proxy} has HAProxy's syntax, {@code vrrp}
 * keepalived's, {@code mon} Mon's, {@code simulate} crm_simulate's, and {@code resource} and
 * similar commands pcs's. Others, such as {@code db}, are sent to the daemon, which parses them.
 * This class parses the rest. It reads only that part of the {@link CommandTable} that a command
 * line needs.
 */
final class CommandLineProgram {
    private static final int OK = 0;
    static final String PROXY = "proxy";
    static final String CACHE = "cache";
    static final String VRRP = "vrrp";
    static final String MON = "mon";
    static final String MONCMD = "moncmd";
    static final String SIMULATE = "simulate";
    static final String STATUS = "status";
    private static final int FAILED = 1;
    private static final String COMPLETION = "completion";
    private static final String VERSION = "--version";
    private static final String LOG_FORMAT = LogFormat.OPTION;

    /** The commands that {@link #execute} runs, apart from those of {@link PlatformSpec}. */
    private static final List<String> PARSED_HERE =
            List.of(
                    DaemonRun.NAME,
                    LinksCommand.NAME,
                    ExplainCommand.NAME,
                    AvailabilityCommand.NAME,
                    ConsoleCommand.NAME,
                    LogsCommand.NAME,
                    ReportCommand.NAME,
                    DoctorCommand.NAME,
                    SystemCommand.NAME,
                    ProbeCommand.NAME,
                    TimelineCommand.NAME,
                    COMPLETION,
                    LabCommand.NAME,
                    LabCommand.SUPERVISOR,
                    DemoCommand.NAME,
                    DemoCommand.SERVER,
                    DemoCommand.PLATFORM);

    private final Map<String, ToIntFunction<List<String>>> foreign;
    private final ToIntFunction<Arguments> daemon;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param foreign the commands that parse their own arguments; each takes the remaining
     *     arguments and returns the exit code
     * @param daemon runs {@code aplomb daemon}
     */
    CommandLineProgram(
            Map<String, ToIntFunction<List<String>>> foreign,
            ToIntFunction<Arguments> daemon,
            PrintStream out,
            PrintStream err) {
        this.foreign = new TreeMap<>(foreign);
        this.daemon = daemon;
        this.out = out;
        this.err = err;
    }

    int run(String... arguments) {
        if (arguments.length > 1 && arguments[0].equals("help") && arguments[1].equals("all")) {
            return helpOfAll(List.of(arguments).subList(2, arguments.length));
        }
        if (arguments.length > 0 && arguments[0].equals("help")) {
            String[] helpArguments = Arrays.copyOfRange(arguments, 1, arguments.length + 1);
            helpArguments[arguments.length - 1] = "--help";
            return run(helpArguments);
        }
        if (arguments.length == 1 && arguments[0].equals("version")) {
            return run("--version");
        }
        List<String> all = Arrays.asList(arguments);
        if (arguments.length > 0 && arguments[0].startsWith("-f")) {
            // As in pcs, -f FILE may precede the command.
            return foreign("pcs", all);
        }
        int index = commandIndex(arguments);
        if (index < 0
                || isStatusOfThisNode(all)
                || !Invocation.supports(all.subList(index, all.size()))) {
            return parse(all);
        }
        return new TargetDispatch(
                        System.getenv(),
                        tokens ->
                                parse(
                                        Stream.concat(all.stream().limit(index), tokens.stream())
                                                .toList()),
                        out,
                        err)
                .run(all.subList(index, all.size()));
    }

    /** Such a command always runs here. It must start fast, so it loads no class to find that. */
    private static boolean isStatusOfThisNode(List<String> line) {
        for (String word : line) {
            if (word.startsWith(Invocation.FILE)
                    || word.startsWith(Invocation.LAB)
                    || word.startsWith(Invocation.ON)
                    || word.equals("--help")
                    || word.equals("-h")) {
                return false;
            }
        }
        return line.getFirst().equals(STATUS)
                && Files.exists(StateDirectory.of(System.getenv()).membership());
    }

    /** Returns the names of all commands, sorted. */
    Set<String> names() {
        Set<String> names = new TreeSet<>(foreign.keySet());
        names.addAll(PARSED_HERE);
        names.addAll(PlatformSpec.NAMES);
        return names;
    }

    private List<String> listedNames() {
        return names().stream().filter(Commands::isListed).toList();
    }

    /** Lists all commands, or prints the help of one command and of all its subcommands. */
    private int helpOfAll(List<String> names) {
        if (names.isEmpty()) {
            out.print(Commands.summaries(listedNames()));
            return OK;
        }
        String name = names.getFirst();
        int code = run(name, Arguments.HELP);
        if (CommandTable.has(name)) {
            Commands.syntax(name)
                    .all()
                    .skip(1)
                    .forEach(each -> out.print("\n" + Commands.help(each)));
        }
        return code;
    }

    private int parse(List<String> all) {
        int index = commandIndex(all.toArray(new String[0]));
        try {
            if (index >= 0) {
                PortableCommands.check(all.subList(index, all.size()), this::names);
            }
            if (index == 0 && foreign.containsKey(all.getFirst())) {
                // These commands set up their own logging, and the start-up time of some matters.
                return foreign(all.getFirst(), all.subList(1, all.size()));
            }
            Arguments options =
                    Arguments.of(
                            index < 0 ? all : all.subList(0, index),
                            Set.of(Arguments.HELP, "-h", VERSION),
                            Set.of(LOG_FORMAT));
            if (options.has(VERSION)) {
                out.println("aplomb " + ProgramVersion.number());
                return OK;
            }
            boolean help = options.has(Arguments.HELP) || options.has("-h");
            if (help || index < 0) {
                (help ? out : err).print(CommandOverview.text(listedNames()));
                return help ? OK : FAILED;
            }
            Logging.use(LogFormat.named(options.value(LOG_FORMAT, "human")));
            return command(all.get(index), all.subList(index + 1, all.size()));
        } catch (UsageException invalid) {
            err.println("Error: " + invalid.getMessage());
            return FAILED;
        }
    }

    private int command(String name, List<String> line) throws UsageException {
        if (foreign.containsKey(name)) {
            return foreign(name, line);
        } else if (!PARSED_HERE.contains(name) && !PlatformSpec.NAMES.contains(name)) {
            throw new UsageException(
                    "there is no command '%s'".formatted(name),
                    List.of(
                            Suggestions.nearest(name, listedNames())
                                    .map("did you mean '%s'?"::formatted)
                                    .orElse("see: aplomb --help")));
        }
        Command syntax = Commands.syntax(name);
        Command selected = syntax.select(line);
        if (selected.needsSubcommand() && line.size() + 1 == selected.path().size()) {
            err.print(Commands.help(selected));
            return FAILED;
        }
        Arguments command = syntax.parse(line);
        if (command.has(Arguments.HELP)) {
            out.print(Commands.help(selected));
            return OK;
        }
        try {
            return execute(name, command);
        } catch (RuntimeException bug) {
            // An uncaught exception would leave the process running with the command's other
            // threads.
            bug.printStackTrace(err);
            return FAILED;
        }
    }

    /** Returns the index of the first command, or -1 if there is none. */
    static int commandIndex(String... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].equals(LOG_FORMAT)) {
                i++;
            } else if (!arguments[i].startsWith("-")) {
                return i;
            }
        }
        return -1;
    }

    private int foreign(String command, List<String> arguments) {
        boolean help = arguments.equals(List.of("--help")) || arguments.equals(List.of("-h"));
        if (command.equals(PROXY) && help) {
            out.println(ProxyUsage.text());
            return OK;
        }
        // The option -h of varnishd selects a hash algorithm.
        boolean ofVarnishd = command.equals(CACHE) && !CacheCommand.accepts(arguments);
        if ((ofVarnishd ? help : Arguments.asksForHelp(arguments)) && CommandTable.has(command)) {
            out.print(
                    Commands.help(Commands.syntax(command).select(arguments))
                            + (ofVarnishd ? "\n" : ""));
            return ofVarnishd
                    ? Objects.requireNonNull(foreign.get(CACHE)).applyAsInt(List.of(Arguments.HELP))
                    : OK;
        }
        if (arguments.isEmpty()
                && !command.equals(STATUS)
                && CommandTable.has(command)
                && CommandTable.get(command).needsSubcommand()) {
            err.print(Commands.help(Commands.syntax(command)));
            return FAILED;
        }
        if (command.equals(ConfigurationCommand.NAME) && ConfigurationCommand.handles(arguments)) {
            return configuration(arguments);
        }
        if (command.equals("secret") && RotateCommand.handles(arguments)) {
            return new RotateCommand(System.getenv(), out, err).run(arguments);
        }
        if (command.equals("db") && DataCommands.handles(arguments)) {
            return new DataCommands(System.getenv(), out, err).run(arguments);
        }
        ToIntFunction<List<String>> usual = Objects.requireNonNull(foreign.get(command));
        return command.equals("backup")
                ? new BackupRestoreCommand(System.getenv(), out, err).run(arguments, usual)
                : usual.applyAsInt(arguments);
    }

    private int execute(String name, Arguments command) throws UsageException {
        Map<String, String> environment = System.getenv();
        return switch (name) {
            case DaemonRun.NAME -> daemon.applyAsInt(command);
            case LinksCommand.NAME -> new LinksCommand(out, err).run(command);
            case ExplainCommand.NAME -> new ExplainCommand(out, err, this::liveCib).run(command);
            case AvailabilityCommand.NAME ->
                    new AvailabilityCommand(
                                    environment,
                                    () -> new AplombPlatform(environment).ledgers(),
                                    out,
                                    err)
                            .run(command);
            case ConsoleCommand.NAME ->
                    new ConsoleCommand(environment, ProcessSignals::install, out, err).run(command);
            case LogsCommand.NAME -> new LogsCommand(environment, out, err).run(command);
            case ReportCommand.NAME -> report(command);
            case DoctorCommand.NAME -> doctor().run(command);
            case SystemCommand.NAME -> operatingSystem().run(command);
            case ProbeCommand.NAME -> new ProbeCommand(environment, out, err).run(command);
            case TimelineCommand.NAME ->
                    new TimelineCommand(
                                    environment,
                                    this::clusterEvents,
                                    () -> LabEvents.ofRunningLabs(environment),
                                    out,
                                    err)
                            .run(command);
            case COMPLETION -> completion(command.operand(0, "bash"));
            case LabCommand.NAME -> new LabCommand(environment, out, err).run(command);
            case LabCommand.SUPERVISOR -> new LabCommand(environment, out, err).supervise(command);
            case DemoCommand.NAME -> new DemoCommand(out, err).run(command);
            case DemoCommand.SERVER -> new DemoCommand(out, err).serve(command);
            case DemoCommand.PLATFORM -> new DemoCommand(out, err).runInLab(command);
            default ->
                    new PlatformCommands(environment, LabPlatforms::control, System.in, out, err)
                            .run(command);
        };
    }

    private int configuration(List<String> arguments) {
        Map<String, String> environment = System.getenv();
        String user =
                environment.getOrDefault(
                        "SUDO_USER",
                        environment.getOrDefault("USER", System.getProperty("user.name", "")));
        return new ConfigurationCommand(
                        new AplombPlatform(environment).configurations(), user, System.in, out, err)
                .run(arguments);
    }

    private int report(Arguments command) {
        ReportCommand.Pcs pcs =
                arguments ->
                        new String(
                                runPcs(arguments.toArray(String[]::new))
                                        .orElseThrow(() -> new IOException("the command failed")),
                                StandardCharsets.UTF_8);
        return new ReportCommand(new AplombPlatform(System.getenv()), pcs, out, err).run(command);
    }

    private DoctorCommand doctor() {
        Map<String, String> environment = System.getenv();
        return new DoctorCommand(
                environment,
                new LocalDiagnostics(
                        environment, EventJournal.nodeName(environment), ProgramVersion.number()),
                Capabilities.fileChecks(),
                new AplombPlatform(environment).others(),
                operatingSystem()::offer,
                out,
                err);
    }

    private SystemCommand operatingSystem() {
        Map<String, String> environment = System.getenv();
        String machine = EventJournal.nodeName(environment);
        return new SystemCommand(
                new HostConfigurator(environment, machine, ProgramVersion.number()),
                machine,
                new AplombPlatform(environment).others(),
                MessageLanguage.isFrench(Optional.empty(), environment),
                System.in,
                out,
                err);
    }

    private int completion(String shell) throws UsageException {
        if (!Set.of("bash", "zsh").contains(shell)) {
            throw new UsageException(
                    "there is no completion for '%s'".formatted(shell), List.of("use bash or zsh"));
        }
        out.print(Completion.script(listedNames()));
        out.flush();
        return OK;
    }

    /** Returns the events recorded by all cluster nodes, if a node runs on this machine. */
    private Optional<String> clusterEvents() {
        return Files.exists(StateDirectory.of(System.getenv()).socket())
                ? runPcs("cluster", "events")
                        .map(lines -> new String(lines, StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** Returns the live CIB, as {@code pcs cluster cib} prints it. */
    private Optional<byte[]> liveCib() {
        return runPcs("cluster", "cib");
    }

    /**
     * Runs a pcs command against the live cluster and returns its output. On failure, prints the
     * error and returns empty.
     */
    private Optional<byte[]> runPcs(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream into = new PrintStream(output, false, StandardCharsets.UTF_8);
        int code =
                new ClusterRun(
                                System.getenv(),
                                InputStream.nullInputStream(),
                                into,
                                err,
                                Engine.agents(System.getenv()))
                        .run("pcs", List.of(arguments));
        into.flush();
        return code == 0 ? Optional.of(output.toByteArray()) : Optional.empty();
    }
}
