package io.aplomb.daemon.config;

import static io.aplomb.host.text.CliOptions.subcommand;

import io.aplomb.host.text.CliOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command-line syntax of {@code aplomb config} for files. */
final class ConfigurationSpec {
    static final String LIST = "list";
    static final String SHOW = "show";
    static final String HISTORY = "history";
    static final String DIFF = "diff";
    static final String CHECK = "check";
    static final String APPLY = "apply";
    static final String ROLLBACK = "rollback";
    static final String OVERRIDE = "override";
    static final String REVERT = "revert";

    static final String ON = "--on";
    static final String WHY = "--message";
    static final String SEEN = "--seen";
    static final String CONFIRM = "--confirm";
    static final String WATCH = "--watch";

    /** The options of both parts of the command whose value is the next argument. */
    private static final List<String> VALUED =
            List.of("-m", WHY, SEEN, WATCH, CONFIRM, "--output-format", "--state", "-f");

    private ConfigurationSpec() {}

    /** Returns whether a command line is about files, and not about the cluster's configuration. */
    static boolean concernsFiles(List<String> arguments) {
        List<String> operands = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.startsWith(ON) || argument.equals("--help") || argument.equals("-h")) {
                return List.of(LIST, SHOW, HISTORY, DIFF, CHECK, APPLY, ROLLBACK, OVERRIDE, REVERT)
                        .contains(arguments.getFirst());
            } else if (VALUED.contains(argument)) {
                i++;
            } else if (argument.equals("-") || !argument.startsWith("-")) {
                operands.add(argument);
            }
        }
        return switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
            case LIST, CHECK, OVERRIDE, REVERT, "--help", "-h" -> true;
            case SHOW, HISTORY, DIFF, ROLLBACK ->
                    operands.stream().anyMatch(each -> !each.matches("[0-9.]+|live"));
            case APPLY -> operands.size() > 1 || operands.stream().anyMatch(each -> !isXml(each));
            default -> false;
        };
    }

    /** A pipe can be read only once, so it counts as XML unless a NAME follows. */
    private static boolean isXml(String file) {
        if (file.endsWith(".xml") || !Files.isRegularFile(Path.of(file))) {
            return true;
        }
        try {
            return DocumentEncoding.decode(Files.readAllBytes(Path.of(file)))
                    .strip()
                    .startsWith("<");
        } catch (IOException unreadable) {
            return true;
        }
    }

    static CommandSpec all() {
        CommandSpec all =
                CliOptions.withExitCodeOne(
                        CommandSpec.create().name("aplomb " + ConfigurationCommand.NAME));
        all.addOption(CliOptions.help());
        all.usageMessage()
                .description(
                        "Show, compare and change configuration files. A change reaches all its machines or none. NAME is a file name such as haproxy.cfg.")
                .footer(
                        "%nWithout NAME, show, history, diff and rollback concern the cluster's resources and properties, and so does apply with an XML file (--dry-run shows its effects). See also: aplomb pcs config --help")
                .synopsisSubcommandLabel("COMMAND");
        add(all, subcommand(LIST, "List the files of all machines, with their state.", "0", ""));
        add(
                all,
                on(
                        subcommand(
                                SHOW,
                                "Print the current text, or that of a version.",
                                "0..2",
                                "NAME [VERSION]")));
        add(all, on(subcommand(HISTORY, "List the versions, newest first.", "0..1", "NAME")));
        add(
                all,
                on(
                        subcommand(
                                DIFF,
                                "Show the last change, the changes since a version, or those between two versions.",
                                "0..3",
                                "NAME [VERSION]")));
        add(
                all,
                on(
                        subcommand(
                                CHECK,
                                "Validate a file and show what it would change. - is standard input.",
                                "1..2",
                                "FILE [NAME]")));
        add(
                all,
                changing(
                        subcommand(
                                APPLY,
                                "Roll a file out to the machines that have the same text as this one.",
                                "1..2",
                                "FILE [NAME]")));
        add(
                all,
                changing(
                        subcommand(
                                ROLLBACK,
                                "Roll out the texts of the previous version, or of another.",
                                "0..2",
                                "NAME [VERSION]")));
        add(
                all,
                subcommand(
                        OVERRIDE,
                        "Activate a file on this machine only, even without quorum.",
                        "1..2",
                        "FILE [NAME]"));
        add(
                all,
                subcommand(
                        REVERT,
                        "Replace an edited or overridden file by the current version.",
                        "0..1",
                        "NAME"));
        return all;
    }

    private static void add(CommandSpec all, CommandSpec command) {
        all.addSubcommand(command.name(), command);
    }

    private static CommandSpec on(CommandSpec command) {
        return command.addOption(
                OptionSpec.builder(ON)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .splitRegex(",")
                        .paramLabel("MACHINE")
                        .description("The machines, such as lb1,lb2.")
                        .build());
    }

    private static CommandSpec changing(CommandSpec command) {
        return on(command)
                .addOption(
                        CliOptions.text("-m", WHY, "WHY", "The reason to record in the history."))
                .addOption(
                        number(
                                SEEN,
                                "VERSION",
                                "Change nothing unless this is the current version."))
                .addOption(
                        number(
                                WATCH,
                                "SECONDS",
                                "How long each machine must stay healthy (default: 8; 0 checks only the reload)."))
                .addOption(
                        CliOptions.text(
                                CONFIRM,
                                "modified",
                                "Replace locally modified files, and keep copies."));
    }

    private static OptionSpec number(String name, String label, String about) {
        return OptionSpec.builder(name)
                .type(int.class)
                .arity("1")
                .paramLabel(label)
                .description(about)
                .build();
    }
}
