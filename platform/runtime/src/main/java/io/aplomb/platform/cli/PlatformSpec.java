package io.aplomb.platform.cli;

import io.aplomb.host.text.CliOptions;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.Fault;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command-line syntax of the platform commands. */
public final class PlatformSpec {
    /** The names of the commands. */
    public static final List<String> NAMES =
            List.of("init", "plan", "apply", "drill", "app", "machine", "maintain", "rebuild");

    /** The internal option that tells a drill inside a lab where the lab's sockets are. */
    public static final String LAB_DIRECTORY = "--lab-directory";

    /** The option of a rebuild that names the exported key. */
    public static final String KEY = "--key";

    /** The option of a rebuild that names the time to return to. */
    public static final String TIME = "--time";

    /** The option that accepts a consequence. */
    public static final String CONFIRM = "--confirm";

    /** The internal option that names the copy of the files that {@code ssh} has brought. */
    static final String BUNDLE = "--bundle";

    static final String DEFAULT_FILE = "platform.yaml";
    static final String OFFLINE = "--offline";
    static final String TEMPLATE = "--template";
    static final String SCHEMA = "--schema";
    static final String SHOW = "--show";
    static final String FROM = "--from";

    static final String NO_ROLLBACK = "--no-rollback";
    static final String ONLY = "--only";
    static final String SKIP = "--skip";
    static final String PAGE = "--page";
    static final String RANDOM = "--random";
    static final String SEED = "--seed";
    static final String ROUNDS = "--rounds";
    static final String JSON = "--json";
    static final String HTML = "--html";
    static final String REBOOT = "--reboot";
    static final String CANCEL = "--cancel";

    private PlatformSpec() {}

    /** Returns the syntax of the command with one of the {@link #NAMES}. */
    public static CommandSpec of(String name) {
        return switch (name) {
            case "init" ->
                    command(name, "Asks a few questions, and writes a platform file.")
                            .addOption(
                                    CliOptions.text(
                                            TEMPLATE,
                                            "small|full",
                                            "Write this template instead of asking."))
                            .addOption(
                                    CliOptions.flag(
                                            SCHEMA,
                                            "Print the JSON Schema of platform files, for an editor."));
            case "plan" ->
                    command(
                                    name,
                                    "Shows what apply would change, and the single points of failure.")
                            .addOption(
                                    CliOptions.flag(
                                            SHOW,
                                            "Also print the generated configurations and commands."))
                            .addOption(
                                    CliOptions.flag(
                                            OFFLINE,
                                            "Contact no machine, and assume that all are empty."));
            case "apply" ->
                    command(name, "Makes the machines match a platform file.")
                            .addOption(
                                    list(
                                            CONFIRM,
                                            "NAME",
                                            "Accept the consequence that plan lists under this name."))
                            .addOption(
                                    CliOptions.flag(
                                            NO_ROLLBACK,
                                            "If a step fails, leave everything as it is."));
            case "app" -> AppSpec.of();
            case "machine" -> machine();
            case "maintain" -> maintain();
            case "rebuild" -> rebuild();
            default -> drill();
        };
    }

    private static CommandSpec machine() {
        CommandSpec replace =
                CliOptions.subcommand(
                                "replace",
                                "Puts a clean machine in the place of a lost one, or fills its new disk.",
                                "1..*",
                                "NAME")
                        .addOption(list(CONFIRM, "NAME", "As for apply."));
        CommandSpec machine = CommandSpec.create().name("machine");
        machine.usageMessage().description("Replaces the machines of a platform.");
        return machine.addSubcommand(replace.name(), readingTheFile(replace));
    }

    private static CommandSpec maintain() {
        CommandSpec maintain = CommandSpec.create().name("maintain");
        maintain.usageMessage()
                .description(
                        "Runs a command on one machine after the other, each taken out of service.");
        return readingTheFile(maintain)
                .addPositional(
                        PositionalParamSpec.builder()
                                .arity("0..*")
                                .type(List.class)
                                .auxiliaryTypes(String.class)
                                .paramLabel("COMMAND")
                                .description(
                                        "The program and its arguments, after --. Without it, follow the last maintenance.")
                                .build())
                .addOption(CliOptions.flag(REBOOT, "Reboot each machine after the command."))
                .addOption(CliOptions.flag(CANCEL, "End the maintenance that is in progress."))
                .addOption(
                        list(
                                PAGE,
                                "PATH",
                                "Request this page (default: the first page of each application)."));
    }

    private static CommandSpec rebuild() {
        return command("rebuild", "Builds a lost platform on clean machines, from its backups.")
                .addOption(
                        CliOptions.text(
                                FROM,
                                "REPOSITORY",
                                "The location of the backups (default: the one that the key names)."))
                .addOption(
                        CliOptions.text(
                                        KEY,
                                        "KEY",
                                        "The file with the output of aplomb backup export-key.")
                                .toBuilder()
                                .required(true)
                                .build())
                .addOption(
                        CliOptions.text(
                                TIME,
                                "TIME",
                                "Return to this time, such as 2026-12-24T17:45:00Z, instead of the latest state."))
                .addOption(list(CONFIRM, "NAME", "As for apply."));
    }

    private static CommandSpec drill() {
        return command(
                        "drill",
                        "Fails each part of a platform in turn, and reports what clients notice.")
                .addOption(list(CONFIRM, "NAME", "Drill the real platform of this name."))
                .addOption(
                        list(
                                ONLY,
                                "KIND",
                                "Cause only these: "
                                        + Arrays.stream(Fault.Kind.values())
                                                .map(Fault.Kind::label)
                                                .collect(Collectors.joining(", "))
                                        + "."))
                .addOption(CliOptions.flag(RANDOM, "In a lab: cause random faults that overlap."))
                .addOption(CliOptions.text(SEED, "N", "The seed of --random (default: a new one)."))
                .addOption(
                        CliOptions.text(
                                ROUNDS, "N|FIRST-LAST", "The rounds of --random (default: 10)."))
                .addOption(list(SKIP, "NAME", "Do not fail this instance or machine."))
                .addOption(
                        list(
                                PAGE,
                                "PATH",
                                "Request this page (default: the first page of each application)."))
                .addOption(CliOptions.text(JSON, "FILE", "Also write the report as JSON."))
                .addOption(
                        CliOptions.text(
                                HTML, "FILE", "Also write the report as a page with a chart."))
                .addOption(hidden(LAB_DIRECTORY));
    }

    private static OptionSpec hidden(String name) {
        return OptionSpec.builder(name).type(String.class).arity("1").hidden(true).build();
    }

    /** Returns a compiled platform if a command line asks to see it. */
    static Optional<Desired> shown(ParseResult command, Desired desired) {
        return Optional.of(desired).filter(_ -> command.hasMatchedOption(SHOW));
    }

    /** Adds the options by which a {@link Target} passes the platform file to the parser. */
    private static CommandSpec readingTheFile(CommandSpec command) {
        return command.addOption(hidden(Invocation.FILE)).addOption(hidden(BUNDLE));
    }

    /** Returns the platform file that a command line names. */
    public static String file(ParseResult command) {
        String operand =
                command.commandSpec().name().equals("init")
                                || Invocation.WITH_FILE_OPERAND.contains(
                                        command.commandSpec().name())
                        ? command.matchedPositionalValue(0, DEFAULT_FILE)
                        : DEFAULT_FILE;
        return command.matchedOptionValue(Invocation.FILE, operand);
    }

    /**
     * Parses the command line of one of the {@link #NAMES}.
     *
     * @throws IOException if it is not valid
     */
    public static ParseResult parse(Invocation invocation) throws IOException {
        List<String> words = invocation.localWords();
        try {
            return new CommandLine(of(invocation.command()))
                    .setExpandAtFiles(false)
                    .parseArgs(words.subList(1, words.size()).toArray(String[]::new));
        } catch (ParameterException invalid) {
            throw new IOException(
                    "%s\n  see: aplomb %s --help"
                            .formatted(invalid.getMessage(), invocation.command()),
                    invalid);
        }
    }

    static List<String> values(ParseResult command, String option) {
        return command.matchedOptionValue(option, List.of());
    }

    private static CommandSpec command(String name, String about) {
        CommandSpec command = CommandSpec.create().name(name);
        command.usageMessage().description(about);
        return (name.equals("init") ? command : readingTheFile(command))
                .addPositional(
                        PositionalParamSpec.builder()
                                .index("0")
                                .arity("0..1")
                                .type(String.class)
                                .paramLabel("FILE")
                                .description("The platform file (default: platform.yaml).")
                                .build());
    }

    private static OptionSpec list(String name, String label, String about) {
        return OptionSpec.builder(name)
                .type(List.class)
                .auxiliaryTypes(String.class)
                .arity("1")
                .splitRegex(",")
                .paramLabel(label)
                .description(about)
                .build();
    }
}
