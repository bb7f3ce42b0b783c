package io.aplomb.app;

import static java.util.Map.entry;

import io.aplomb.balancer.service.cli.ProxyUsage;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import io.aplomb.cluster.cli.client.ClusterRun;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.cluster.cli.command.LinksCommand;
import io.aplomb.cluster.cli.simulate.ExplainCommand;
import io.aplomb.cluster.cli.simulate.SimulateUsage;
import io.aplomb.daemon.DaemonRun;
import io.aplomb.daemon.capability.Capabilities;
import io.aplomb.daemon.config.ConfigurationCommand;
import io.aplomb.daemon.console.ConsoleCommand;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.platform.LogsCommand;
import io.aplomb.daemon.report.ReportCommand;
import io.aplomb.daemon.status.StatusCommand;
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
import io.aplomb.host.text.CliOptions;
import io.aplomb.host.text.MessageLanguage;
import io.aplomb.lab.cli.LabCommand;
import io.aplomb.lab.cli.LabEvents;
import io.aplomb.lab.cli.LabPlatforms;
import io.aplomb.lab.demo.DemoCommand;
import io.aplomb.monitoring.cli.MonUsage;
import io.aplomb.monitoring.cli.MoncmdRun;
import io.aplomb.monitoring.report.AvailabilityCommand;
import io.aplomb.monitoring.timeline.ProbeCommand;
import io.aplomb.monitoring.timeline.TimelineCommand;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformCommands;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.cli.RotateCommand;
import io.aplomb.vip.cli.VrrpUsage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The top-level command line, with its commands, help and shell completion. Invalid arguments give
 * exit code 1.
 *
 * <p>Some commands use another product's syntax: {@code proxy} HAProxy's, {@code vrrp}
 * keepalived's, {@code mon} Mon's, {@code simulate} crm_simulate's, and {@code resource} and
 * similar commands pcs's. picocli cannot parse these ({@code -db} is one option), so their
 * arguments are split off first, and picocli knows these commands only for help and completion.
 * Commands are defined programmatically because reading annotations would take a tenth of the
 * startup time.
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
    private static final String COMPLETION = "completion";
    private static final String LOG_FORMAT = "--log-format";

    private final Map<String, ToIntFunction<List<String>>> foreign;
    private final ToIntFunction<ParseResult> daemon;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param foreign the commands with their own syntax; each takes the remaining arguments and
     *     returns the exit code
     * @param daemon runs {@code aplomb daemon}
     */
    CommandLineProgram(
            Map<String, ToIntFunction<List<String>>> foreign,
            ToIntFunction<ParseResult> daemon,
            PrintStream out,
            PrintStream err) {
        this.foreign = new TreeMap<>(foreign);
        this.daemon = daemon;
        this.out = out;
        this.err = err;
    }

    int run(String... arguments) {
        if (Arrays.equals(arguments, new String[] {"help", "all"})) {
            out.print(commandLine(List.of()).getHelp().commandList());
            return OK;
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
        if (index < 0 || isStatusOfThisNode(all) || !Invocation.supports(arguments[index])) {
            return parse(all);
        }
        return new TargetDispatch(
                        System.getenv(),
                        words ->
                                parse(
                                        Stream.concat(all.stream().limit(index), words.stream())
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

    private int parse(List<String> all) {
        String[] arguments = all.toArray(new String[0]);
        int cut = foreignCommandIndex(arguments);
        if (cut < 0) {
            return commandLine(List.of()).execute(arguments);
        }
        if (cut == 0) {
            // Fast path: the commands whose startup time matters do not load picocli.
            return foreign(arguments[0], all.subList(1, arguments.length));
        }
        return commandLine(all.subList(cut + 1, arguments.length))
                .execute(Arrays.copyOf(arguments, cut + 1));
    }

    /**
     * Returns the index of a command with its own syntax, or -1 if the first command is another one
     * or there is none.
     */
    private int foreignCommandIndex(String... arguments) {
        int index = commandIndex(arguments);
        return index >= 0 && foreign.containsKey(arguments[index]) ? index : -1;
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
        if (Arguments.asksForHelp(arguments) && CommandTable.has(command)) {
            out.print(Commands.syntax(command).select(arguments).help());
            return OK;
        }
        if (command.equals(ConfigurationCommand.NAME) && ConfigurationCommand.handles(arguments)) {
            return configuration(arguments);
        }
        if (command.equals("secret") && RotateCommand.handles(arguments)) {
            return new RotateCommand(System.getenv(), out, err).run(arguments);
        }
        return Objects.requireNonNull(foreign.get(command)).applyAsInt(arguments);
    }

    private CommandLine commandLine(List<String> foreignArguments) {
        CommandSpec root = root();
        Map<String, ToIntFunction<ParseResult>> actions = new HashMap<>();
        foreign.keySet().forEach(name -> actions.put(name, _ -> foreign(name, foreignArguments)));
        actions.putAll(ownActions(root));
        for (String name : PlatformSpec.NAMES) {
            actions.put(
                    name,
                    command ->
                            new PlatformCommands(
                                            System.getenv(),
                                            LabPlatforms::control,
                                            System.in,
                                            out,
                                            err)
                                    .run(command));
            root.addSubcommand(name, CliOptions.withExitCodeOne(withHelp(PlatformSpec.of(name))));
        }
        foreign.keySet()
                .forEach(
                        name ->
                                root.addSubcommand(
                                        name, CliOptions.withExitCodeOne(foreignSpec(name))));
        root.addSubcommand(DaemonRun.NAME, CliOptions.withExitCodeOne(withHelp(DaemonRun.spec())));
        root.addSubcommand(
                LinksCommand.NAME, CliOptions.withExitCodeOne(withHelp(LinksCommand.spec())));
        root.addSubcommand(
                ExplainCommand.NAME, CliOptions.withExitCodeOne(withHelp(ExplainCommand.spec())));
        root.addSubcommand(
                TimelineCommand.NAME, CliOptions.withExitCodeOne(withHelp(TimelineCommand.spec())));
        root.addSubcommand(
                AvailabilityCommand.NAME,
                CliOptions.withExitCodeOne(withHelp(AvailabilityCommand.spec())));
        root.addSubcommand(
                ConsoleCommand.NAME, CliOptions.withExitCodeOne(withHelp(ConsoleCommand.spec())));
        root.addSubcommand(
                LogsCommand.NAME, CliOptions.withExitCodeOne(withHelp(LogsCommand.spec())));
        root.addSubcommand(
                ReportCommand.NAME, CliOptions.withExitCodeOne(withHelp(ReportCommand.spec())));
        root.addSubcommand(
                DoctorCommand.NAME, CliOptions.withExitCodeOne(withHelp(DoctorCommand.spec())));
        root.addSubcommand(
                SystemCommand.NAME, CliOptions.withExitCodeOne(withHelp(SystemCommand.spec())));
        root.addSubcommand(
                ProbeCommand.NAME, CliOptions.withExitCodeOne(withHelp(ProbeCommand.spec())));
        root.addSubcommand(COMPLETION, CliOptions.withExitCodeOne(withHelp(completionCommand())));
        root.addSubcommand(LabCommand.NAME, withHelp(LabCommand.spec()));
        root.addSubcommand(
                LabCommand.SUPERVISOR, CliOptions.withExitCodeOne(LabCommand.supervisorSpec()));
        root.addSubcommand(
                DemoCommand.NAME, CliOptions.withExitCodeOne(withHelp(DemoCommand.spec())));
        root.addSubcommand(
                DemoCommand.SERVER, CliOptions.withExitCodeOne(DemoCommand.serverSpec()));
        root.addSubcommand(
                DemoCommand.PLATFORM, CliOptions.withExitCodeOne(DemoCommand.platformSpec()));

        CommandLine line = new CommandLine(root);
        line.setExecutionStrategy(result -> execute(result, actions));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExpandAtFiles(false);
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(line.getHelpSectionMap());
        sections.put(
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> CommandOverview.text(help.subcommands().keySet()));
        root.usageMessage().sectionMap(sections);
        line.setOut(new PrintWriter(out, true, out.charset()));
        line.setErr(new PrintWriter(err, true, err.charset()));
        return line;
    }

    private Map<String, ToIntFunction<ParseResult>> ownActions(CommandSpec root) {
        DemoCommand demo = new DemoCommand(out, err);
        LabCommand lab = new LabCommand(System.getenv(), out, err);
        return Map.ofEntries(
                entry(DaemonRun.NAME, daemon),
                entry(LinksCommand.NAME, new LinksCommand(out, err)::run),
                entry(
                        ExplainCommand.NAME,
                        command -> new ExplainCommand(out, err, this::liveCib).run(command)),
                entry(
                        AvailabilityCommand.NAME,
                        new AvailabilityCommand(
                                        System.getenv(),
                                        () -> new AplombPlatform(System.getenv()).ledgers(),
                                        out,
                                        err)
                                ::run),
                entry(
                        ConsoleCommand.NAME,
                        new ConsoleCommand(System.getenv(), ProcessSignals::install, out, err)
                                ::run),
                entry(LogsCommand.NAME, new LogsCommand(System.getenv(), out, err)::run),
                entry(ReportCommand.NAME, this::report),
                entry(DoctorCommand.NAME, command -> doctor().run(command)),
                entry(SystemCommand.NAME, command -> operatingSystem().run(command)),
                entry(ProbeCommand.NAME, new ProbeCommand(System.getenv(), out, err)::run),
                entry(
                        TimelineCommand.NAME,
                        new TimelineCommand(
                                        System.getenv(),
                                        this::clusterEvents,
                                        () -> LabEvents.ofRunningLabs(System.getenv()),
                                        out,
                                        err)
                                ::run),
                entry(COMPLETION, command -> completion(root, command)),
                entry(LabCommand.NAME, lab::run),
                entry(LabCommand.SUPERVISOR, lab::supervise),
                entry(DemoCommand.NAME, demo::run),
                entry(DemoCommand.SERVER, demo::serve),
                entry(DemoCommand.PLATFORM, demo::runInLab));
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

    private int report(ParseResult command) {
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

    private static int execute(
            ParseResult result, Map<String, ToIntFunction<ParseResult>> actions) {
        Integer helpExitCode = CommandLine.executeHelpRequest(result);
        if (helpExitCode != null) {
            return helpExitCode;
        }
        Logging.use(result.matchedOptionValue(LOG_FORMAT, LogFormat.HUMAN));
        if (!result.hasSubcommand()) {
            throw new ParameterException(
                    result.commandSpec().commandLine(), "Name a command, one of those below.");
        }
        ParseResult command = result.subcommand();
        return Objects.requireNonNull(actions.get(command.commandSpec().name()))
                .applyAsInt(command);
    }

    private int completion(CommandSpec root, ParseResult command) {
        // One script serves both shells: zsh reads it by bashcompinit, which the script loads
        // itself.
        command.matchedPositionalValue(0, Shell.BASH);
        out.print(AutoComplete.bash("aplomb", new CommandLine(root)));
        out.flush();
        return OK;
    }

    private static CommandSpec root() {
        CommandSpec root =
                CommandSpec.create()
                        .name("aplomb")
                        .version("aplomb " + ProgramVersion.number())
                        .addOption(
                                OptionSpec.builder(LOG_FORMAT)
                                        .type(LogFormat.class)
                                        .paramLabel("human|json")
                                        .description(
                                                "Format of log lines on standard error (default: human).")
                                        .build())
                        .addOption(
                                OptionSpec.builder("--version")
                                        .versionHelp(true)
                                        .description("Print the version and exit.")
                                        .build())
                        .addOption(CliOptions.help());
        root.usageMessage()
                .description("A high-availability platform in one program.")
                .synopsisSubcommandLabel("COMMAND");
        return CliOptions.withExitCodeOne(root);
    }

    private static CommandSpec foreignSpec(String name) {
        return switch (name) {
            case PROXY ->
                    foreignSpec(
                            name,
                            "The load balancer: takes the command line and the configuration of"
                                    + " HAProxy.",
                            ProxyUsage.optionNames());
            case VRRP ->
                    foreignSpec(
                            name,
                            "The virtual IP: takes the command line and the configuration of"
                                    + " keepalived.",
                            VrrpUsage.OPTIONS);
            case MON ->
                    foreignSpec(
                            name,
                            "The service monitor: takes the command line, the configuration and"
                                    + " the scripts of Mon.",
                            MonUsage.optionNames());
            case CACHE ->
                    foreignSpec(
                            name,
                            "The HTTP cache: takes the command line and the VCL of Varnish."
                                    + " Also: stat, list, explain, purge, ban.",
                            List.of(
                                    "-a",
                                    "-b",
                                    "-f",
                                    "-s",
                                    "-p",
                                    "-t",
                                    "-T",
                                    "-S",
                                    "-F",
                                    "-C",
                                    "--params"));
            case STATUS ->
                    foreignSpec(name, StatusCommand.ABOUT, List.of("--json", "--full", "--state"));
            case MONCMD -> foreignSpec(name, MoncmdRun.ABOUT, List.of("--state"));
            case SIMULATE -> foreignSpec(name, SimulateUsage.ABOUT, SimulateUsage.optionNames());
            default -> foreignSpec(name, ClusterUsage.description(name), List.of());
        };
    }

    private static CommandSpec foreignSpec(String name, String about, List<String> options) {
        CommandSpec command = CommandSpec.create().name(name);
        command.usageMessage().description(about).hidden(ClusterUsage.isHidden(name));
        for (String option : options) {
            command.addOption(OptionSpec.builder(option).arity("0").build());
        }
        return command;
    }

    private static CommandSpec completionCommand() {
        CommandSpec command = CommandSpec.create().name(COMPLETION);
        command.usageMessage()
                .description(
                        "Print the completion script of a shell, for: source <(aplomb completion"
                                + " bash)");
        command.addPositional(
                CliOptions.operand("bash|zsh", "0..1", Shell.class, "The shell (default: bash)."));
        return command;
    }

    private static CommandSpec withHelp(CommandSpec command) {
        return command.addOption(CliOptions.help());
    }

    private enum Shell {
        BASH,
        ZSH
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
